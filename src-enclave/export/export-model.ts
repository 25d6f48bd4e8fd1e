// A trained model in a format of other programs, with its card: the one way for the command and the app (docs/export.md).

import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { z } from 'zod';

import { sha256OfFile } from '../base/digest.ts';
import { Failure } from '../base/failure.ts';
import { jsonOrNull } from '../base/json.ts';
import { isEncoder } from '../model/config.ts';
import { isPromptMethod } from '../model/model-definition.ts';
import {
  precisionsOf,
  type ExportChoice,
  type ExportFormat,
  type Precision,
} from '../protocol/results/export-formats.ts';
import { adapterFolder } from '../model/adapters/adapter-folder.ts';
import { openAnswerer } from '../runs/open-adapter.ts';
import { earlierWordsWarning } from '../model/adapters/word-file.ts';
import { exportCard, givesAway, originOfRun, type Origin } from './export-card.ts';
import { cannotHold, fileOf, type Exported, type ExportJob, type Trained } from './export-parts.ts';
import { loraGguf, mergedGguf } from './gguf.ts';
import { encoderOnnx } from './onnx.ts';
import { mergedSafetensors } from './safetensors.ts';
import { writeFiles, type WriteControls, type WrittenFile } from './write-files.ts';

const formats: Readonly<Record<ExportFormat, (job: ExportJob) => Exported>> = {
  gguf: mergedGguf,
  'gguf-lora': loraGguf,
  safetensors: mergedSafetensors,
  onnx: encoderOnnx,
};

export type ExportOptions = ExportChoice & {
  /** The folder of a run, of a hospital's study or of an adapter; null for `model` as it was published. */
  readonly adapter: string | null;
  /** Null: the one that the adapter names. */
  readonly model: string | null;
  readonly storeRoot: string;
  /** A new folder; or a .gguf file, beside which the others then lie under its name. */
  readonly out: string;
  /** Else as the run around the adapter tells it. */
  readonly origin?: Origin;
};

export type ExportResult = {
  readonly format: ExportFormat;
  readonly precision: Precision;
  /** The weights first, the card last. */
  readonly files: readonly WrittenFile[];
  readonly warnings: readonly string[];
};

/** Nothing is left of one that fails. @throws Failure option-invalid, not-permitted, as `openAnswerer`, and as `writeFiles`. */
export async function exportModel(options: ExportOptions, controls: WriteControls = {}): Promise<ExportResult> {
  const { format, precision = precisionsOf[format][0] } = options;
  if (!precisionsOf[format].includes(precision))
    throw new Failure(
      'option-invalid',
      `The format ${format} comes in ${precisionsOf[format].join(', ')}, not in ${precision}.`,
    );
  const out = resolve(options.out);
  const isFile = extname(out).toLowerCase() === '.gguf' && format.startsWith('gguf');
  if (!isFile && /\.(gguf|onnx|safetensors)$/i.test(out))
    throw new Failure(
      'option-invalid',
      `The format ${format} is a folder of several files. Give --out a name without ${extname(out)}.`,
    );
  if (options.adapter === null && format === 'gguf-lora')
    throw new Failure(
      'option-invalid',
      'The format gguf-lora holds an adapter. Name the folder of a run or of an adapter.',
    );
  const folder = options.adapter === null ? null : adapterFolder(resolve(options.adapter));
  const run = folder !== null && basename(folder) === 'adapter' ? dirname(folder) : folder;
  if (run !== null) expectNoTrial(run);
  const nameOf = (name: string): string =>
    !isFile ? name : name.endsWith('.gguf') ? basename(out) : `${basename(out, extname(out))}.${name}`;
  const trained: Trained = await openAnswerer({ ...options, weights: 'stored' });
  try {
    expectMergeable(format, trained);
    const made = formats[format]({ trained, precision, nameOf });
    const adapter =
      folder === null || run === null
        ? null
        : {
            ...(options.origin ?? (await originOfRun(run))),
            sha256: await sha256OfFile(join(folder, 'adapter_model.safetensors')),
          };
    const cautions = [...made.cautions, ...commonCautions(trained, precision)];
    const card = fileOf('README.md', exportCard({ ...made, cautions, trained, format, precision, adapter }));
    const named = [...made.files, card].map((file) => ({ ...file, name: nameOf(file.name) }));
    const files = await writeFiles({ folder: isFile ? dirname(out) : out, isShared: isFile }, named, controls);
    return {
      format,
      precision,
      files,
      warnings: [
        ...cautions,
        ...(adapter === null ? [] : givesAway(trained, adapter).slice(0, 1)),
        ...earlierWordsWarning(trained.definition.words),
      ],
    };
  } finally {
    trained.checkpoint.close();
  }
}

/** Prefixes and prompts are no change of the weights; only a graph has a place for them. */
function expectMergeable(format: ExportFormat, { definition: { adapterConfig, config, head } }: Trained): void {
  if (isEncoder(config) && head.kind === 'languageModel')
    throw cannotHold(format, 'an encoder without a classifier', null);
  const fitsOnnx = isEncoder(config) && adapterConfig.kind === 'prefix';
  if (isPromptMethod(adapterConfig) && !(fitsOnnx && format === 'onnx'))
    throw cannotHold(format, `a trained ${adapterConfig.kind}`, fitsOnnx ? 'onnx' : null);
}

function commonCautions({ sidecar }: Trained, precision: Precision): readonly string[] {
  return [
    ...(sidecar?.masking
      ? [
          'It learned from texts whose identifiers were masked, and Cloister masks those that it is asked. Other programs do not: mask them first.',
        ]
      : []),
    ...(precision === 'q8_0' || precision === 'bf16'
      ? [`${precision} rounds the weights, and a small change by the adapter with them. Test it on your own rows.`]
      : []),
  ];
}

const trialSchema = z.object({ choice: z.object({ trial: z.object({}) }) });

/** A trial of the app learned from a file that nobody has signed off (client/runs/run-files.ts keeps that). */
function expectNoTrial(run: string): void {
  const file = join(run, 'app-run.json');
  if (existsSync(file) && trialSchema.safeParse(jsonOrNull(readFileSync(file, 'utf8'))).success)
    throw new Failure(
      'not-permitted',
      'A trial stays on this computer. Train on a registered dataset, with the permission of a study: that adapter can be taken along.',
    );
}
