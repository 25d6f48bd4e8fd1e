// Saves and loads an adapter in PEFT's format: adapter_config.json and adapter_model.safetensors. A cloister.json beside them holds what
// PEFT has no field for (pooling, label names, input length). See docs/output-formats.md.

import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { asFailure, Failure, orFail } from '../../../common/base/failure.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { maskingSchema, type MaskStyle } from '../../../common/schemas/datasets/masking.ts';
import { provenanceSchema } from '../../../common/schemas/results/provenance.ts';
import { readingFields, type Reading } from '../../../common/options/reading.ts';
import type { ModelConfig } from '../config.ts';
import { headModules, sentencePoolingOf } from '../heads/classification-head.ts';
import { needsEntityScript } from '../heads/window-head.ts';
import { isPromptMethod, ModelDefinition, classesOf, type AdapterConfig } from '../model-definition.ts';
import type { WeightStore } from '../weights/weight-store.ts';
import { floatTensors, readSafetensorsFile, writeSafetensorsFile } from '../weights/safetensors-file.ts';
import { baseTensorsOf } from './base-tensors.ts';
import { readDecision, writeDecision } from './decision-file.ts';
import { placeholderLora, withoutPlaceholder } from './head-only.ts';
import { parsePeftConfig, peftConfigFields } from './peft-config.ts';
import { headOf, withHeadOfBase } from './stored-head.ts';
import { readSparseDeltas, writeSparseDeltas } from './sparse-files.ts';
import { readWordHead, wordColumns, writeWordHead } from './word-file.ts';
import { taskSchema } from '../../../common/schemas/recipe.ts';
import { hasFields } from '../../../common/schemas/tasks/index.ts';
import { canFold, foldedSchema, foldLora, unfoldLora } from './folded-lora.ts';
import { requiredSchema, sidecarVersions, type SidecarKey } from './sidecar-versions.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { writeMemorisation } from './memorisation-file.ts';
import { writeUnusableMark } from './unusable-mark.ts';
import { maskingOfRunOptions, unrecordedMaskStyle } from '../../../migrations/adapter.ts';

const maxJsonBytes = 16_000_000;
const frozenEnding = '.base_layer.weight';
const prefixKey = 'prompt_embeddings';
const prefixParameter = 'prompt_encoder.embedding.weight';
/** PEFT saves DoRA's magnitude vectors without the trailing `.weight` in their names. */
const magnitudeKey = '.lora_magnitude_vector';
const trainedName = (key: string): string =>
  key === prefixKey ? prefixParameter : key.endsWith(magnitudeKey) ? `${key}.weight` : key;
const savedName = (name: string): string => (name.endsWith(`${magnitudeKey}.weight`) ? name.slice(0, -7) : name);

const newerSidecarSchema = z.object({ schema: z.int().gt(Math.max(...sidecarVersions)) });

const sidecarSchema = z.object({
  schema: z.literal(sidecarVersions),
  task: taskSchema,
  adapter: z.enum(['lora', 'ia3', 'prefix', 'prompt', 'head']),
  pooling: z.enum(['mean', 'first', 'pooler', 'last', 'own', 'tokens']).nullable(),
  /** Set for multi-label classification, for use with transformers' `from_pretrained`. */
  problem_type: z.literal('multi_label_classification').optional(),
  labels: z.array(z.string().max(10_000)).max(100_000),
  ...readingFields,
  maxTokens: z
    .int()
    .positive()
    .max(1 << 24),
  /** How the model generates responses, unless the user chooses. It is absent for plain decoding. */
  decoding: z.enum(['drafts', 'auto', 'summary']).optional(),
  /** The base model's name. Set only for a head-only adapter, which may have no adapter_config.json to record it. */
  baseModel: z.string().max(4096).optional(),
  /** SHA-256 of the base model's weights. */
  baseModelSha256: z.string().max(64),
  /** Set if the encoder's distillation is folded into the files (./folded-lora.ts). `loadAdapter` removes it. */
  folded: foldedSchema.optional(),
  /** True if the head also uses word counts (./word-file.ts). */
  words: z.literal(true).optional(),
  /** True if the adapter comes from a simulated federation, which has no real attestation. */
  simulated: z.boolean().optional(),
  /** The redaction applied to the training texts. Null if none is known; absent if the adapter does not record it. */
  masking: maskingSchema.nullable().optional(),
  /** True if a split by ratio assigned the rows by hash. `evaluate` needs this to find the same test set. */
  splitsByHash: z.literal(true).optional(),
  /** It may be absent, as in a virtual hospital's copy. `readLineage` returns a lineage for any adapter. */
  provenance: provenanceSchema.optional(),
});
export type AdapterSidecar = z.infer<typeof sidecarSchema>;

/** The type makes a new setting fail to compile until ./sidecar-versions.ts gives it a schema. */
const settingNames: readonly SidecarKey[] = sidecarSchema.keyof().options;
const storedKeys = new Set([...settingNames, 'maxTextTokens', 'maxStatementTokens', 'maxAskedTokens', 'layers']);

const tokenLimit = sidecarSchema.shape.maxTokens;
const storedSidecarSchema = z.union([
  sidecarSchema
    .extend({ maxTextTokens: tokenLimit.optional() })
    .transform(({ maxTextTokens, ...sidecar }): AdapterSidecar => ({
      ...sidecar,
      maxTokens: maxTextTokens ?? sidecar.maxTokens,
    })),
  sidecarSchema
    .omit({ maxTokens: true })
    .extend({ maxTextTokens: tokenLimit, maxStatementTokens: readingFields.window.unwrap() })
    .transform(({ maxTextTokens, maxStatementTokens, ...sidecar }): AdapterSidecar => ({
      ...sidecar,
      maxTokens: maxTextTokens,
      window: maxStatementTokens,
    })),
  sidecarSchema
    .omit({ maxTokens: true })
    .required({ question: true })
    .extend({ maxTextTokens: tokenLimit, maxAskedTokens: readingFields.window })
    .transform(({ maxTextTokens, maxAskedTokens, ...sidecar }): AdapterSidecar => ({
      ...sidecar,
      maxTokens: maxTextTokens,
      ...(maxAskedTokens !== undefined && { window: maxAskedTokens }),
    })),
]);

/**
 * Returns cloister.json for a model that reads statements. A Python loader may not check the schema, but each needs `maxTokens`
 * or `window`, so other names make it stop instead of cutting the wrong windows.
 */
export function storedForStatements({ maxTokens, window, ...others }: Reading): object {
  return { schema: 3, ...others, maxTextTokens: maxTokens, maxStatementTokens: window };
}

/** Caps the stored `maxTokens` at the model's context length, because programs that do not support windows pass it to their tokenizer. */
function storedSidecar(sidecar: AdapterSidecar, { config, virtualTokens }: ModelDefinition): object {
  if (sidecar.statements) return storedForStatements(sidecar);
  const { maxTokens, window, ...others } = sidecar;
  const { question, pooling } = others;
  // Such a loader would omit the question, so here too the limits get other names.
  if (question !== undefined)
    return { ...others, layers: config.layers, maxTextTokens: maxTokens, maxAskedTokens: window };
  const room = config.maxPositions - virtualTokens;
  const isPooled = window !== undefined && pooling !== null && pooling !== 'tokens';
  return isPooled && maxTokens > room ? { ...sidecar, maxTokens: room, maxTextTokens: maxTokens } : sidecar;
}

type SaveAdapter = {
  readonly definition: ModelDefinition;
  readonly parameters: NamedTensors;
  readonly prefixTable: Float32Array | null;
  readonly baseModel: string;
  readonly sidecar: AdapterSidecar | null;
  readonly decision?: Decision | null;
  readonly fields?: Readonly<Record<string, unknown>>;
  /** True to save only the trained tensors, without a placeholder (./head-only.ts) or the distillation (./folded-lora.ts). */
  readonly omitsPlaceholder?: boolean;
  /** `frozen` and `taskType` are passed on from `loadAdapter` when an adapter is saved again. */
  readonly frozen?: NamedTensors;
  readonly taskType?: string | null;
};

function taskType(definition: ModelDefinition): string {
  if (definition.head.kind === 'languageModel') return 'CAUSAL_LM';
  if (definition.head.readsNeighbours) return needsEntityScript;
  if (definition.head.pooling === 'tokens') return 'TOKEN_CLS';
  return sentencePoolingOf(definition.head) === null ? 'SEQ_CLS' : 'FEATURE_EXTRACTION';
}

function savedHeads(definition: ModelDefinition): readonly string[] | null {
  const { head, adapterConfig, config } = definition;
  if (head.kind !== 'classification' || sentencePoolingOf(head) !== null) return null;
  const modules = [...new Set(['classifier', 'score', ...headModules(head, config)])];
  return isPromptMethod(adapterConfig) ? [...modules, ...modules] : modules;
}

function adapterFileTensors(save: Pick<SaveAdapter, 'definition' | 'parameters' | 'prefixTable'>): NamedTensors {
  const { definition, prefixTable } = save;
  const { sparseParameterNames } = definition;
  const parameters = new Map([...save.parameters].filter(([name]) => !sparseParameterNames.has(name)));
  if (!isPromptMethod(definition.adapterConfig))
    return new Map([...parameters].map(([name, tensor]) => [savedName(name), tensor]));
  const heads = [...parameters].filter(([name]) => definition.headParameterNames.has(name));
  const { virtualTokens } = definition;
  const isPrefix = definition.adapterConfig.kind === 'prefix';
  const values = expectDefined(isPrefix ? prefixTable : parameters.get(prefixParameter)?.values, 'virtual tokens');
  return new Map([...heads, [prefixKey, { shape: [virtualTokens, values.length / virtualTokens], values }]]);
}

/**
 * Writes an adapter folder. Each file is written atomically.
 * @throws Failure disk-full or no-permission.
 */
export async function saveAdapter(folder: string, save: SaveAdapter): Promise<void> {
  const { definition, sidecar } = save;
  const { adapterConfig } = definition;
  const placeholder = adapterConfig.kind === 'head' && !save.omitsPlaceholder ? placeholderLora(definition) : null;
  const adapter = placeholder?.adapter ?? adapterConfig;
  try {
    mkdirSync(folder, { recursive: true });
    // Remove what describes the old weights first, so that it is never paired with the new ones.
    await writeDecision(folder, null);
    await writeMemorisation(folder, null);
    await writeUnusableMark(folder, false);
    const tensors = new Map([...adapterFileTensors(save), ...(placeholder?.tensors ?? []), ...(save.frozen ?? [])]);
    const fields =
      adapter.kind === 'head'
        ? null
        : peftConfigFields({
            adapter,
            baseModel: save.baseModel,
            taskType: save.taskType === undefined ? taskType(definition) : save.taskType,
            modulesToSave: savedHeads(definition),
            keyValue: definition.keyValue,
            heads: definition.config.heads,
            hiddenSize: definition.config.hiddenSize,
            hasTransposedLinears: definition.config.architecture === 'gpt2',
            ...(save.fields ? { fields: save.fields } : {}),
          });
    const folds =
      fields && sidecar && !save.omitsPlaceholder && canFold(adapter, save.baseModel, sidecar.baseModelSha256);
    const folded = folds ? foldLora(save.baseModel, { tensors, fields }, sidecar) : null;
    await writeSafetensorsFile(join(folder, 'adapter_model.safetensors'), folded?.tensors ?? tensors, { format: 'pt' });
    if (definition.sparseRows !== null) await writeSparseDeltas(folder, definition, save.parameters);
    await writeWordHead(folder, definition.words);
    if (fields)
      await writeFileAtomically(join(folder, 'adapter_config.json'), JSON.stringify(folded?.fields ?? fields, null, 2));
    const described = sidecar && {
      ...storedSidecar(sidecar, definition),
      schema: requiredSchema(sidecar, definition.words),
      baseModel: adapterConfig.kind === 'head' ? save.baseModel : undefined,
      ...folded?.sidecar,
    };
    if (described) await writeFileAtomically(join(folder, 'cloister.json'), `${JSON.stringify(described, null, 2)}\n`);
    if (save.decision) await writeDecision(folder, save.decision);
  } catch (error) {
    throw asFailure(error, `saving the adapter in ${basename(folder)}`);
  }
}

export type LoadedAdapter = {
  readonly definition: ModelDefinition;
  readonly parameters: NamedTensors;
  readonly sidecar: AdapterSidecar | null;
  /** The calibration and threshold. If null, predictions use the plain softmax of the logits and the most likely label. */
  readonly decision: Decision | null;
  readonly taskType: string | null;
  readonly fields: Readonly<Record<string, unknown>>;
  /** The base model tensors that PEFT saved with the adapter, under their names in the adapter file. */
  readonly frozen: NamedTensors;
  /** The tensors in `frozen` that were trained, under the base model's names. They replace the base model's own. */
  readonly changed: NamedTensors;
};

function readJson(folder: string, file: string): unknown {
  const path = join(folder, file);
  if (!existsSync(path)) return null;
  if (statSync(path).size > maxJsonBytes)
    throw failureFor('adapter-invalid', 'adapterFileTooLarge', { file, folder: basename(folder) });
  return orFail('adapter-invalid', failureMessage('adapterFileNotJson', { file, folder: basename(folder) }), () =>
    JSON.parse(readFileSync(path, 'utf8')),
  );
}

/** Reads cloister.json. Returns null if there is none. @throws Failure adapter-invalid. */
export function readSidecar(folder: string): AdapterSidecar | null {
  const json = readJson(folder, 'cloister.json');
  if (json === null) return null;
  if (newerSidecarSchema.safeParse(json).success)
    throw failureFor('adapter-invalid', 'adapterNewer', { folder: basename(folder) });
  const parsed = storedSidecarSchema.safeParse(json);
  if (!parsed.success) throw failureFor('adapter-invalid', 'adapterSettingsInvalid', { folder: basename(folder) });
  const setting = Object.keys(json ?? {}).find((key) => !storedKeys.has(key));
  if (setting !== undefined)
    throw failureFor('adapter-invalid', 'unknownAdapterSetting', {
      name: basename(folder),
      setting: setting.slice(0, 60),
    });
  if (parsed.data.masking !== undefined) return parsed.data;
  const masking =
    basename(folder) === 'adapter' ? maskingOfRunOptions(readJson(join(folder, '..'), 'options.json')) : null;
  return masking === null ? parsed.data : { ...parsed.data, masking };
}

/** Returns the style of placeholders that new texts get if they are redacted for an adapter, or for a base model (null). */
export function maskStyleFor(sidecar: ReturnType<typeof readSidecar>): MaskStyle {
  return sidecar !== null && sidecar.masking === undefined ? unrecordedMaskStyle : (sidecar?.masking?.style ?? 'words');
}

/** Reads an adapter's files as they were before any folding. */
function readUnfolded(folder: string) {
  const described = readSidecar(folder);
  const json = readJson(folder, 'adapter_config.json');
  const stored: NamedTensors = floatTensors(readSafetensorsFile(join(folder, 'adapter_model.safetensors')));
  if (described?.folded === undefined) return { sidecar: described, json, stored, foldedFrom: null };
  const { folded, ...plain } = described;
  const unfolded = unfoldLora(stored, json, folded);
  if (unfolded === null) return { sidecar: plain, json, stored, foldedFrom: null };
  const sidecar = { ...plain, adapter: folded.adapter, baseModelSha256: folded.sha256 };
  return { sidecar, json: unfolded.fields, stored: unfolded.tensors, foldedFrom: folded.model };
}

/** Returns the encoder whose distillation `loadAdapter` removes from this adapter, and which must therefore be its base model. */
export function foldedModelOf(folder: string): string | null {
  const hasTensors = existsSync(join(folder, 'adapter_model.safetensors'));
  return hasTensors && readSidecar(folder)?.folded !== undefined ? readUnfolded(folder).foldedFrom : null;
}

function checkTensors(
  expected: NamedTensors | ReadonlyMap<string, { readonly shape: readonly number[] }>,
  found: NamedTensors,
): void {
  const missing = [...expected.keys()].filter((name) => !found.has(name));
  const unknown = [...found.keys()].filter((name) => !expected.has(name));
  const misshapen = [...expected].filter(
    ([name, { shape }]) => found.has(name) && found.get(name)?.shape.join() !== shape.join(),
  );
  if (missing.length + unknown.length + misshapen.length === 0) return;
  const [first] = misshapen;
  const sizes =
    first && `${first[0]} is [${found.get(first[0])?.shape.join(', ')}], expected [${first[1].shape.join(', ')}]`;
  const example = sizes ?? missing[0] ?? unknown[0] ?? '';
  throw failureFor('adapter-mismatch', 'adapterTensorsDiffer', {
    missing: missing.length,
    unknown: unknown.length,
    misshapen: misshapen.length,
    example,
  });
}

/** Returns the module paths, without PEFT's prefix, of the linear layers that have LoRA or IA3 tensors in the file. */
function adaptedModules(names: Iterable<string>): readonly string[] {
  return [...names].flatMap(
    (name) => /^base_model\.model\.(.+)\.(?:lora_A\.weight|lora_embedding_A|ia3_l)$/.exec(name)?.[1] ?? [],
  );
}

/**
 * Loads an adapter folder for a base model. A prefix that was trained through a projection is loaded without it, because PEFT stores only
 * the projection's output.
 * @param weights The base model's weights, needed if the adapter left a layer of the classifier unchanged.
 * @throws Failure adapter-invalid, adapter-mismatch or model-corrupt.
 */
export function loadAdapter(folder: string, config: ModelConfig, weights: WeightStore | null = null): LoadedAdapter {
  const file = join(folder, 'adapter_model.safetensors');
  if (!existsSync(file)) throw failureFor('adapter-invalid', 'adapterWithoutWeights', { folder: basename(folder) });
  const { sidecar, json, stored } = readUnfolded(folder);
  if (sidecar !== null && hasFields(sidecar.task) && !(sidecar.form && (sidecar.words ?? sidecar.extractor)))
    throw failureFor('adapter-invalid', 'adapterWithoutExtractor', { folder: basename(folder) });
  if (json === null && sidecar?.adapter !== 'head') {
    throw failureFor('adapter-invalid', 'adapterWithoutConfig', { folder: basename(folder) });
  }
  const headOnly = sidecar?.adapter === 'head' ? withoutPlaceholder(stored) : null;
  const peft = json === null || headOnly !== null ? null : parsePeftConfig(json, adaptedModules(stored.keys()));
  const tensors = new Map([...(headOnly ?? stored)].map(([name, tensor]) => [trainedName(name), tensor]));
  const frozen = new Map([...tensors].filter(([name]) => name.endsWith(frozenEnding)));
  for (const name of frozen.keys()) tensors.delete(name);
  const adapterConfig: AdapterConfig =
    peft === null
      ? { kind: 'head' }
      : peft.adapter.kind === 'prefix'
        ? { ...peft.adapter, projectionSize: null }
        : peft.adapter;
  const taskTypeOf = peft?.taskType ?? null;
  const head = headOf(config, tensors, sidecar, taskTypeOf);
  let definition: ModelDefinition;
  try {
    definition = new ModelDefinition(config, adapterConfig, head);
    const sparse = readSparseDeltas(folder, definition);
    if (sparse !== null) {
      definition = new ModelDefinition(config, adapterConfig, head, sparse.rows);
      for (const [name, tensor] of sparse.tensors) tensors.set(name, tensor);
    }
  } catch (error) {
    if (error instanceof Failure && error.code === 'adapter-invalid') {
      throw failureFor(
        'adapter-mismatch',
        'adapterUnfit',
        { problem: error.sentence ?? error.message },
        { cause: error },
      );
    }
    throw error;
  }
  const expected = new Map(definition.parameters.map((parameter) => [parameter.name, parameter]));
  const { files, changed } = baseTensorsOf(tensors, expected, definition);
  for (const [name, tensor] of files) {
    tensors.delete(name);
    frozen.set(name, tensor);
  }
  const parameters = withHeadOfBase(tensors, definition, weights);
  checkTensors(expected, parameters);
  const classes = classesOf(head);
  const decision = readDecision(folder, classes);
  return {
    definition: sidecar?.words ? definition.withWords(readWordHead(folder, wordColumns(sidecar))) : definition,
    parameters,
    sidecar,
    decision,
    taskType: taskTypeOf,
    fields: peft?.fields ?? {},
    frozen,
    changed,
  };
}
