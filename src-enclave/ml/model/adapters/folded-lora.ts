// Folds the distillation into a LoRA that was trained on a distilled encoder, which makes it a plain PEFT adapter for the general encoder.
// The distillation's ranks follow the trained ones, and only its own B is rescaled, so unfolding returns the trained tensors bit for bit.

import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../../common/base/named-tensors.ts';
import {
  distilledModelOf,
  generalModel,
  isDistilledModel,
  type DistilledModel,
} from '../../../common/options/built-in-models.ts';
import { embeddedModels, readDistillation } from '../built-in.ts';
import { openCheckpoint } from '../checkpoint.ts';
import type { AdapterConfig } from '../model-definition.ts';
import { loraNames } from './lora.ts';

/** The record in cloister.json of what folding replaced. */
export const foldedSchema = z.object({
  model: z.string().max(200),
  sha256: z.string().max(64),
  /** The rank of the distillation. */
  rank: z.int().positive(),
  adapter: z.enum(['lora', 'head']),
  /** The fields of adapter_config.json as they were in training. */
  config: z.object({
    r: z.int().positive(),
    lora_alpha: z.number(),
    use_rslora: z.boolean(),
    bias: z.string(),
    target_modules: z.union([z.string(), z.array(z.string())]),
    layers_to_transform: z.array(z.int()).nullable(),
  }),
});
type Folded = z.infer<typeof foldedSchema>;

type Fields = Readonly<Record<string, unknown>>;
/** The contents of adapter_model.safetensors and adapter_config.json. */
type PeftFiles = { readonly tensors: NamedTensors; readonly fields: Fields };

function builtInHash(name: typeof generalModel | DistilledModel): string {
  const checkpoint = openCheckpoint(embeddedModels()[name]);
  try {
    return checkpoint.sha256();
  } finally {
    checkpoint.close();
  }
}

/** True for a LoRA on a distilled encoder that adds to the weights with one scale. DoRA does not: it also rescales them. */
export function canFold(adapter: AdapterConfig, baseModel: string, sha256: string): boolean {
  if (adapter.kind !== 'lora' || adapter.usesDora === true) return false;
  if (Object.keys({ ...adapter.rankPattern, ...adapter.alphaPattern }).length > 0) return false;
  const model = distilledModelOf(baseModel);
  return model !== undefined && sha256 === builtInHash(model);
}

function stacked(top: NamedTensor, bottom: NamedTensor): NamedTensor {
  const [, width = 0] = bottom.shape;
  const values = new Float32Array(top.values.length + bottom.values.length);
  values.set(top.values);
  values.set(bottom.values, top.values.length);
  return { shape: [values.length / width, width], values };
}

function sideBySide(left: NamedTensor, right: NamedTensor, rightFactor: number): NamedTensor {
  const [[, leftWidth = 0], [rows = 0, rightWidth = 0]] = [left.shape, right.shape];
  const width = leftWidth + rightWidth;
  const scaled = right.values.map((value) => value * rightFactor);
  const values = new Float32Array(rows * width);
  for (let row = 0; row < rows; row++) {
    values.set(left.values.subarray(row * leftWidth, (row + 1) * leftWidth), row * width);
    values.set(scaled.subarray(row * rightWidth, (row + 1) * rightWidth), row * width + leftWidth);
  }
  return { shape: [rows, width], values };
}

function topLeft({ shape: [, width = 0], values: all }: NamedTensor, rows: number, columns: number): NamedTensor {
  const values = new Float32Array(rows * columns);
  for (let row = 0; row < rows; row++) values.set(all.subarray(row * width, row * width + columns), row * columns);
  return { shape: [rows, columns], values };
}

/** Returns the folded tensors, and the fields of adapter_config.json that say how to apply them. */
function withDistillation(
  model: DistilledModel,
  trained: NamedTensors,
  { r, lora_alpha, use_rslora, bias }: Folded['config'],
) {
  const { rank, alpha, updates } = readDistillation(model);
  const ownScale = lora_alpha / (use_rslora ? Math.sqrt(r) : r);
  const modules = [...trained.keys()].flatMap(
    (name) => /^base_model\.model\.(.+)\.lora_(?:A\.weight|embedding_A)$/.exec(name)?.[1] ?? [],
  );
  // An adapter for a model with a task head, such as a token classifier, names its modules with this prefix.
  const prefix = modules.some((module) => module.startsWith('bert.')) ? 'bert.' : '';
  const ranks = new Map(modules.toSorted().map((module) => [module, r]));
  const tensors = new Map(trained);
  for (const [path, { a, b, scale }] of updates) {
    const names = loraNames(prefix + path);
    const [ownA, ownB] = [trained.get(names.a), trained.get(names.b)];
    tensors.set(names.a, ownA ? stacked(ownA, a) : a);
    tensors.set(names.b, ownB ? sideBySide(ownB, b, scale / ownScale) : b);
    if (ownA) ranks.set(prefix + path, r + rank);
  }
  const fields = {
    r: rank,
    lora_alpha: alpha,
    use_rslora: false,
    // `lora_only` would promise a trained bias in the distillation's layers too.
    bias: bias === 'none' ? bias : 'all',
    rank_pattern: Object.fromEntries(ranks),
    alpha_pattern: Object.fromEntries([...ranks].map(([module, total]) => [module, ownScale * total])),
    layers_to_transform: null,
  };
  const targets = new Set([...updates.keys(), ...modules].map((path) => expectDefined(path.split('.').at(-1), path)));
  return { tensors, fields, targets: [...targets].toSorted() };
}

/** Returns the folded files, and the entries of cloister.json that change. `canFold` must be true. */
export function foldLora(
  baseModel: string,
  trained: PeftFiles,
  { adapter, baseModelSha256: sha256 }: { readonly adapter: string; readonly baseModelSha256: string },
): PeftFiles & { readonly sidecar: Fields } {
  const config = foldedSchema.shape.config.parse(trained.fields);
  const model = expectDefined(distilledModelOf(baseModel), 'distilled model');
  const { tensors, fields, targets } = withDistillation(model, trained.tensors, config);
  return {
    tensors,
    fields: { ...trained.fields, ...fields, target_modules: targets, base_model_name_or_path: generalModel },
    sidecar: {
      // A Python loader may skip PEFT if this is `head`.
      adapter: 'lora',
      ...(adapter === 'head' && { baseModel: generalModel }),
      baseModelSha256: builtInHash(generalModel),
      folded: { model, sha256, rank: fields.r, adapter, config },
    },
  };
}

/** Returns the stored tensors without the distillation's ranks. */
export function trainedTensors(stored: NamedTensors, { rank }: Folded): NamedTensors {
  const trained = new Map<string, NamedTensor>();
  for (const [name, tensor] of stored) {
    const [rows = 0, columns = 0] = tensor.shape;
    const matrix = /\.lora_([AB])\.weight$/.exec(name)?.[1];
    if (matrix === undefined || tensor.shape.length !== 2 || tensor.values.length === 0) trained.set(name, tensor);
    else if (matrix === 'A' && rows > rank) trained.set(name, topLeft(tensor, rows - rank, columns));
    else if (matrix === 'B' && columns > rank) trained.set(name, topLeft(tensor, rows, columns - rank));
  }
  return trained;
}

/**
 * Reverses `foldLora`. Returns null if the files do not contain a distillation of this release, for example because PEFT has trained them
 * further. They are then an ordinary adapter for the general encoder.
 */
export function unfoldLora(stored: NamedTensors, json: unknown, folded: Folded): PeftFiles | null {
  if (!isDistilledModel(folded.model)) return null;
  const fields = z.record(z.string(), z.unknown()).safeParse(json).data ?? {};
  const tensors = trainedTensors(stored, folded);
  const again = withDistillation(folded.model, tensors, folded.config);
  if (!isDeepStrictEqual(again.tensors, stored) || !isDeepStrictEqual({ ...fields, ...again.fields }, fields))
    return null;
  const original = { ...folded.config, rank_pattern: {}, alpha_pattern: {}, base_model_name_or_path: folded.model };
  return { tensors, fields: { ...fields, ...original } };
}
