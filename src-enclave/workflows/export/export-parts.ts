// The input and output types that all export formats share, with helpers to build files. The size of each output file is known before any
// of its bytes are computed.

import type { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { ExportFormat, Precision } from '../../common/schemas/results/export-formats.ts';
import type { InferenceModel } from '../runs/open-adapter.ts';

export type Trained = InferenceModel & {
  /** Base-model tensors that the adapter replaces in full. They are already applied to `checkpoint`. */
  readonly changed?: NamedTensors;
};

export type ExportFile = {
  readonly name: string;
  readonly sizeBytes: number;
  /** Yields the file's content in chunks, which are computed on demand. */
  readonly pieces: () => Iterable<Uint8Array>;
};

export type ExportJob = {
  readonly trained: Trained;
  /** True if the model is known to write prose. */
  readonly writesProse: boolean;
  readonly precision: Precision;
  /** Maps a file's standard name to the name under which it is written. */
  readonly nameOf: (name: string) => string;
};

export type Exported = {
  /** The files to write, with the weights first. */
  readonly files: readonly [ExportFile, ...ExportFile[]];
  /** Instructions for loading the export, as Markdown lines for the model card. */
  readonly loading: readonly string[];
  /** Warnings about where the export would predict differently from Cloister, and what to do about it. */
  readonly cautions: readonly string[];
};

export function fileOf(name: string, content: string | Uint8Array): ExportFile {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  return { name, sizeBytes: bytes.length, pieces: () => [bytes] };
}

export const jsonFile = (name: string, value: unknown): ExportFile =>
  fileOf(name, `${JSON.stringify(value, null, 2)}\n`);

export const codeBlock = (language: string, ...lines: readonly string[]): readonly string[] => [
  '',
  `\`\`\`${language}`,
  ...lines,
  '```',
  '',
];

/**
 * Builds the failure for something that `format` cannot hold. `instead` is a format that can, or null if only the adapter's own folder can.
 */
export function cannotHold(format: ExportFormat, what: string, instead: ExportFormat | null): Failure {
  const remedy =
    instead === null ? sentence('failures.noExportFormat') : sentence('failures.exportInstead', { format: instead });
  return failureFor('option-invalid', 'formatCannotHold', { format, what, remedy });
}
