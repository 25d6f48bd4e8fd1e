// What every format is given, and what it makes of it: files whose size is known before a byte of them is computed.

import { Failure } from '../base/failure.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import type { ExportFormat, Precision } from '../protocol/results/export-formats.ts';
import type { Answerer } from '../runs/open-adapter.ts';

export type Trained = Answerer & {
  /** Tensors of the base that the adapter brings whole; `checkpoint` has them already. */
  readonly changed?: NamedTensors;
};

export type ExportFile = {
  readonly name: string;
  readonly sizeBytes: number;
  /** Computed as they are asked for. */
  readonly pieces: () => Iterable<Uint8Array>;
};

export type ExportJob = {
  readonly trained: Trained;
  readonly precision: Precision;
  /** What a file of that name is called where it is written. */
  readonly nameOf: (name: string) => string;
};

export type Exported = {
  /** The weights first. */
  readonly files: readonly [ExportFile, ...ExportFile[]];
  /** Markdown, for the card. */
  readonly loading: readonly string[];
  /** Where it would answer otherwise than Cloister does, and what to do about that. */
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

/** Says what a format cannot hold, and which can; `null`: none but the adapter's own folder. */
export function cannotHold(format: ExportFormat, what: string, instead: ExportFormat | null): Failure {
  const remedy =
    instead === null
      ? 'No format of export can: use the folder of the adapter as it is, with PEFT (docs/adapter-format.md).'
      : `Export it as ${instead}.`;
  return new Failure('option-invalid', `The format ${format} cannot hold ${what}. ${remedy}`);
}
