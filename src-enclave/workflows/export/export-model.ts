// Exports a trained model, with its model card, in a format that other programs can load. The CLI and the app both use this entry point
// (see docs/predict-and-export.md#export-a-model).

import { basename, dirname, extname, join, resolve } from 'node:path';

import { sha256OfFile } from '../../common/base/digest.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { isEncoder } from '../../ml/model/config.ts';
import { isPromptMethod } from '../../ml/model/model-definition.ts';
import {
  precisionsOf,
  type ExportChoice,
  type ExportFormat,
  type Precision,
} from '../../common/schemas/results/export-formats.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import { openInferenceModel } from '../runs/open-adapter.ts';
import { profileOrWarning } from '../runs/predict/text-profile.ts';
import { weightsFileName } from '../../ml/model/adapters/revealing-files.ts';
import { folderAround } from '../runs/folder/folder-around.ts';
import { auditIdOf, releaseModel, type Release, type ReleaseRequest } from '../runs/release/release-model.ts';
import { describeStoredResult } from '../runs/release/run-result.ts';
import type { LocalRecords } from '../runs/release/withdrawals.ts';
import { formatCard } from './format-card.ts';
import { cannotHold, fileOf, type Exported, type ExportJob, type Trained } from './export-parts.ts';
import { loraGguf, mergedGguf } from './gguf.ts';
import { encoderOnnx } from './onnx.ts';
import { mergedSafetensors } from './safetensors.ts';
import { writeFiles, type WriteControls, type WrittenFile } from './write-files.ts';
import { expectSupport } from '../../common/schemas/tasks/expect-support.ts';
import { expectMayTake } from '../../ml/model/adapters/sealed-adapter.ts';

const formats: Readonly<Record<ExportFormat, (job: ExportJob) => Exported>> = {
  gguf: mergedGguf,
  'gguf-lora': loraGguf,
  safetensors: mergedSafetensors,
  onnx: encoderOnnx,
};

export type ExportOptions = ExportChoice &
  Pick<ReleaseRequest, 'object' | 'fallback'> & {
    /** The folder of a run, of a hospital's study or of an adapter. Null to export `model` as it was published. */
    readonly adapter: string | null;
    /** The base model. Null to use the one that the adapter names. */
    readonly model: string | null;
    readonly storeRoot: string;
    /** A new folder, or a .gguf file. With a .gguf file, the other files are written next to it, prefixed with its name. */
    readonly out: string;
    /** The folder of the run whose result the model card reports. The default is the run that contains the adapter. */
    readonly run?: string;
  };

export type ExportResult = {
  readonly format: ExportFormat;
  readonly precision: Precision;
  /** The files that were written, with the weights first and the model card last. */
  readonly files: readonly WrittenFile[];
  readonly warnings: readonly string[];
};

/**
 * Exports the model. A failed export leaves no files behind.
 * @throws Failure option-invalid, and as `openInferenceModel`, `releaseModel` and `writeFiles` do.
 */
export async function exportModel(
  options: ExportOptions,
  records: LocalRecords,
  controls: Omit<WriteControls, 'beforeShown'> = {},
): Promise<ExportResult> {
  const { format, precision = precisionsOf[format][0] } = options;
  if (!precisionsOf[format].includes(precision))
    throw failureFor('option-invalid', 'precisionUnsupported', {
      format,
      precision,
      supported: precisionsOf[format].join(', '),
    });
  const out = resolve(options.out);
  const isFile = extname(out).toLowerCase() === '.gguf' && format.startsWith('gguf');
  if (!isFile && /\.(gguf|onnx|safetensors)$/i.test(out))
    throw failureFor('option-invalid', 'exportIsFolder', { format, extension: extname(out) });
  if (options.adapter === null && format === 'gguf-lora') throw failureFor('option-invalid', 'exportNeedsAdapter');
  const folder = options.adapter === null ? null : adapterFolder(resolve(options.adapter));
  const nameOf = (name: string): string =>
    !isFile ? name : name.endsWith('.gguf') ? basename(out) : `${basename(out, extname(out))}.${name}`;
  // The refusal comes first, because opening such a model would ask for the passphrase in vain.
  if (folder !== null) expectMayTake(folder);
  const opened: Trained = await openInferenceModel({ ...options, weights: 'stored' });
  const deliver = async (release: Release): Promise<ExportResult> => {
    expectMergeable(format, opened);
    const trained = withSidecarToPassOn(opened, release);
    const warnings = [...release.warnings];
    const profile =
      folder !== null && format === 'gguf' ? await profileOrWarning(folder, (warning) => warnings.push(warning)) : null;
    const made = formats[format]({ trained, writesProse: profile?.writesProse === true, precision, nameOf });
    const adapter =
      folder === null
        ? null
        : {
            sha256: await sha256OfFile(join(folder, weightsFileName)),
            result: await describeStoredResult(options.run ?? folderAround(folder)),
          };
    const cautions = [...made.cautions, ...commonCautions(trained, precision)];
    const card = release.card(formatCard({ ...made, cautions, trained, format, precision, adapter }));
    const named = [...made.files, fileOf('README.md', card)].map((file) => ({ ...file, name: nameOf(file.name) }));
    const files = await writeFiles({ folder: isFile ? dirname(out) : out, isShared: isFile }, named, {
      ...controls,
      beforeShown: async ([weights]) => await release.log(expectDefined(weights, 'weights')),
    });
    return { format, precision, files, warnings: [...warnings, ...made.cautions] };
  };
  try {
    const object =
      options.object ?? (folder === null ? { kind: 'model', id: auditIdOf(options.model ?? '') } : undefined);
    return await releaseModel({ adapter: folder, format, object, fallback: options.fallback }, records, deliver);
  } finally {
    opened.checkpoint.close();
  }
}

/** The exported cloister.json gets the provenance record, and names the base model without its local path. */
function withSidecarToPassOn(trained: Trained, { adapter }: Release): Trained {
  const { sidecar, checkpoint } = trained;
  if (sidecar === null || adapter === null) return trained;
  const baseModel = sidecar.baseModel === undefined ? {} : { baseModel: checkpoint.name };
  return { ...trained, sidecar: { ...sidecar, ...baseModel, provenance: adapter.provenance } };
}

/**
 * Throws if the format cannot hold this model. Prefixes and prompts cannot be merged into the weights; only the ONNX graph can hold an
 * encoder's prefix.
 */
function expectMergeable(
  format: ExportFormat,
  { definition: { adapterConfig, config, head }, sidecar }: Trained,
): void {
  if (sidecar !== null) expectSupport(sidecar.task, 'fine-tuning');
  if (isEncoder(config) && head.kind === 'languageModel')
    throw cannotHold(format, 'an encoder without a classifier', null);
  const fitsOnnx = isEncoder(config) && adapterConfig.kind === 'prefix';
  if (isPromptMethod(adapterConfig) && !(fitsOnnx && format === 'onnx'))
    throw cannotHold(format, `a trained ${adapterConfig.kind}`, fitsOnnx ? 'onnx' : null);
}

/** These are true of most exports, so only the card has them. */
function commonCautions({ sidecar }: Trained, precision: Precision): readonly string[] {
  return [
    ...(sidecar?.decoding
      ? [
          'Cloister decodes this model’s summaries with a bias for the input’s words and a penalty on repeated ones. Other programs do not, so their responses differ. Without a penalty, long responses may repeat themselves. A repeat penalty of 1.1 stops most loops in prose, but also applies to digits, so check the numbers in the responses. Do not use it for JSON or labels.',
        ]
      : []),
    ...(sidecar?.masking
      ? [
          'The model was trained on texts with redacted identifiers. Cloister also redacts its inputs, but other programs do not, so redact texts before you pass them to the model.',
        ]
      : []),
    ...(precision === 'q8_0' || precision === 'bf16'
      ? [
          `${precision} rounds the weights, which can erase small changes made by the adapter. Test the exported model on your own data.`,
        ]
      : []),
  ];
}
