// Reads and writes adapter_config.json in the format of PEFT 0.21. Values are bounds-checked on reading, and every field that PEFT expects
// is written. Unsupported features are rejected by name rather than ignored.

import { z } from 'zod';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import type { AdapterConfig } from '../model-definition.ts';
import { moduleMatcher } from './module-pattern.ts';

const maxRank = 4096;
const patternKey = z
  .string()
  .max(512, { abort: true })
  .refine((key) => moduleMatcher(key) !== null, 'the regular expression is invalid or unsupported');
const rank = z.int().min(1).max(maxRank);
const alpha = z.number().min(-1e6).max(1e6);
const lora = z.looseObject({
  peft_type: z.literal('LORA'),
  r: rank,
  lora_alpha: alpha,
  lora_dropout: z.number().min(0).lt(1).default(0),
  /** A list, `all-linear`, or a regular expression for whole module paths. */
  target_modules: z.union([z.array(z.string().max(512)).max(100_000), z.string().max(512)]),
  use_rslora: z.boolean().default(false),
  use_dora: z.boolean().nullish(),
  rank_pattern: z.record(patternKey, rank).nullish(),
  alpha_pattern: z.record(patternKey, alpha).nullish(),
  layers_to_transform: z.union([z.array(z.int().min(0)).max(4096), z.int().min(0)]).nullish(),
  task_type: z.string().max(64).nullish(),
});
const prefix = z.looseObject({
  peft_type: z.literal('PREFIX_TUNING'),
  num_virtual_tokens: z.int().min(1).max(4096),
  prefix_projection: z.boolean().default(false),
  encoder_hidden_size: z.int().min(1).max(65_536).nullish(),
  task_type: z.string().max(64).nullish(),
});
const prompt = z.looseObject({
  peft_type: z.literal('PROMPT_TUNING'),
  num_virtual_tokens: z.int().min(1).max(4096),
  task_type: z.string().max(64).nullish(),
});
const ia3 = z.looseObject({
  peft_type: z.literal('IA3'),
  feedforward_modules: z.union([z.array(z.string().max(512)).max(100_000), patternKey]).nullish(),
  task_type: z.string().max(64).nullish(),
});
const schema = z.discriminatedUnion('peft_type', [lora, prefix, prompt, ia3]);

/** The allowed values of each of these fields. Any other value would change what the adapter computes. */
const neutral: Readonly<Record<string, readonly unknown[]>> = {
  bias: ['none', 'lora_only', 'all', undefined, null],
  lora_bias: [false, undefined, null],
  layer_replication: [null, undefined],
  target_parameters: [null, undefined],
  trainable_token_indices: [null, undefined],
  exclude_modules: [null, undefined],
  use_qalora: [false, undefined, null],
  use_bdlora: [false, undefined, null],
  alora_invocation_tokens: [null, undefined],
  arrow_config: [null, undefined],
  kasa_config: [null, undefined],
  monteclora_config: [null, undefined],
  // The other initialisations also change the base weights.
  init_lora_weights: [true, false, 'gaussian', 'orthogonal', 'eva', undefined, null],
};

type PeftConfig = {
  readonly adapter: Exclude<AdapterConfig, { kind: 'head' }>;
  readonly taskType: string | null;
  /** All fields of the file, kept so that saving the adapter again loses nothing. */
  readonly fields: Readonly<Record<string, unknown>>;
};

/** PEFT treats an empty list like null. */
const isNeutral = (allowed: readonly unknown[], value: unknown): boolean =>
  allowed.includes(value) || (Array.isArray(value) && value.length === 0 && allowed.includes(null));

/**
 * Parses adapter_config.json.
 * @param modules The paths of the modules that have tensors in the adapter file. They stand in for a regular expression of targets.
 * @throws Failure adapter-invalid, naming the offending field.
 */
export function parsePeftConfig(json: unknown, modules: readonly string[] = []): PeftConfig {
  const parsed = schema.safeParse(json);
  if (!parsed.success) {
    const issue = parsed.error.issues[0];
    throw failureFor('adapter-invalid', 'adapterConfigInvalid', {
      setting: issue?.path.join('.').slice(0, 100) ?? '',
      reason: issue?.message.slice(0, 200) ?? '',
    });
  }
  const fields = parsed.data;
  const odd = Object.entries(neutral).find(([key, allowed]) => !isNeutral(allowed, fields[key]));
  if (odd)
    throw failureFor('adapter-invalid', 'adapterOptionUnsupported', {
      option: odd[0],
      remedy: sentence(odd[0] === 'init_lora_weights' ? 'failures.convertWithPeft' : 'failures.saveWithoutOption'),
    });
  const taskType = fields.task_type ?? null;
  if (fields.peft_type === 'PREFIX_TUNING') {
    const projectionSize = fields.prefix_projection ? (fields.encoder_hidden_size ?? 0) : null;
    return { adapter: { kind: 'prefix', virtualTokens: fields.num_virtual_tokens, projectionSize }, taskType, fields };
  }
  if (fields.peft_type === 'PROMPT_TUNING')
    return { adapter: { kind: 'prompt', virtualTokens: fields.num_virtual_tokens }, taskType, fields };
  if (fields.peft_type === 'IA3') {
    const isFeedForward = feedForwardMatcher(fields.feedforward_modules ?? []);
    const targets = modules.map(
      (module) => ({ module, scales: isFeedForward(module) ? 'inputs' : 'outputs' }) as const,
    );
    return { adapter: { kind: 'ia3', targets }, taskType, fields };
  }
  const layers = fields.layers_to_transform ?? null;
  return {
    adapter: {
      kind: 'lora',
      rank: fields.r,
      alpha: fields.lora_alpha,
      dropout: fields.lora_dropout,
      isRankStabilized: fields.use_rslora,
      targets:
        typeof fields.target_modules === 'string' && fields.target_modules !== 'all-linear'
          ? modules
          : fields.target_modules,
      rankPattern: fields.rank_pattern ?? {},
      alphaPattern: fields.alpha_pattern ?? {},
      layersToTransform: typeof layers === 'number' ? [layers] : layers,
      ...(fields['bias'] === 'lora_only' ? { trainsBiases: true } : {}),
      ...(fields.use_dora ? { usesDora: true } : {}),
    },
    taskType,
    fields,
  };
}

/** Matches feed-forward modules as PEFT does: by a list of path suffixes, or by a regular expression. */
function feedForwardMatcher(chosen: readonly string[] | string): (module: string) => boolean {
  if (typeof chosen === 'string') return moduleMatcher(chosen) ?? (() => false);
  return (module) => chosen.some((name) => module === name || module.endsWith(`.${name}`));
}

const loraDefaults = {
  alora_invocation_tokens: null,
  arrow_config: null,
  auto_mapping: null,
  bias: 'none',
  corda_config: null,
  ensure_weight_tying: false,
  eva_config: null,
  exclude_modules: null,
  inference_mode: true,
  init_lora_weights: true,
  kasa_config: null,
  layer_replication: null,
  layers_pattern: null,
  loftq_config: {},
  lora_bias: false,
  lora_ga_config: null,
  megatron_config: null,
  megatron_core: 'megatron.core',
  modules_to_save: null,
  monteclora_config: null,
  peft_version: '0.21.2',
  qalora_group_size: 16,
  revision: null,
  target_parameters: null,
  trainable_token_indices: null,
  use_bdlora: null,
  use_dora: false,
  use_qalora: false,
  velora_config: null,
};

type PeftSave = {
  readonly adapter: Exclude<AdapterConfig, { kind: 'head' }>;
  readonly baseModel: string;
  readonly taskType: string | null;
  readonly modulesToSave: readonly string[] | null;
  /** True if the base model stores its linear weights transposed, as [in, out], like GPT-2. */
  readonly hasTransposedLinears: boolean;
  readonly heads: number;
  readonly hiddenSize: number;
  readonly keyValue: { readonly layers: number; readonly keyValueHeads: number; readonly headDim: number };
  /**
   * The fields of the file that the adapter was loaded from, to be preserved. A projected prefix stays marked so, despite being loaded
   * without its projection.
   */
  readonly fields?: Readonly<Record<string, unknown>>;
};

/** Returns the contents of adapter_config.json, with the keys sorted as PEFT sorts them. */
export function peftConfigFields(save: PeftSave): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(ownFields(save)).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

function ownFields(save: PeftSave): Readonly<Record<string, unknown>> {
  const { adapter, keyValue } = save;
  const common = {
    modules_to_save: save.modulesToSave,
    base_model_name_or_path: save.baseModel,
    task_type: save.taskType,
  };
  const plain = {
    ...common,
    auto_mapping: null,
    inference_mode: true,
    peft_version: loraDefaults.peft_version,
    revision: null,
  };
  const promptMethod = {
    ...plain,
    num_transformer_submodules: 1,
    num_layers: keyValue.layers,
  };
  switch (adapter.kind) {
    case 'lora':
      return {
        ...loraDefaults,
        ...common,
        fan_in_fan_out: save.hasTransposedLinears,
        ...save.fields,
        peft_type: 'LORA',
        r: adapter.rank,
        lora_alpha: adapter.alpha,
        lora_dropout: adapter.dropout,
        target_modules: adapter.targets === 'all-linear' ? adapter.targets : adapter.targets.toSorted(),
        use_rslora: adapter.isRankStabilized,
        use_dora: adapter.usesDora ?? false,
        bias: adapter.trainsBiases ? 'lora_only' : save.fields?.['bias'] === 'all' ? 'all' : 'none',
        rank_pattern: adapter.rankPattern,
        alpha_pattern: adapter.alphaPattern,
        layers_to_transform: adapter.layersToTransform,
      };
    case 'ia3': {
      const named = (scales: 'inputs' | 'outputs' | null): readonly string[] =>
        adapter.targets.filter((target) => scales === null || target.scales === scales).map(({ module }) => module);
      return {
        ...plain,
        init_ia3_weights: true,
        exclude_modules: null,
        fan_in_fan_out: save.hasTransposedLinears,
        target_modules: named(null),
        feedforward_modules: named('inputs'),
        ...save.fields,
        peft_type: 'IA3',
      };
    }
    case 'prefix':
      return {
        ...promptMethod,
        init_weights: null,
        encoder_hidden_size: adapter.projectionSize ?? keyValue.keyValueHeads * keyValue.headDim,
        peft_type: 'PREFIX_TUNING',
        num_virtual_tokens: adapter.virtualTokens,
        prefix_projection: adapter.projectionSize !== null,
        num_attention_heads: keyValue.keyValueHeads,
        token_dim: keyValue.keyValueHeads * keyValue.headDim,
        ...save.fields,
      };
    case 'prompt':
      return {
        ...promptMethod,
        peft_type: 'PROMPT_TUNING',
        num_virtual_tokens: adapter.virtualTokens,
        num_attention_heads: save.heads,
        token_dim: save.hiddenSize,
        prompt_tuning_init: 'RANDOM',
        prompt_tuning_init_text: null,
        tokenizer_kwargs: null,
        tokenizer_name_or_path: null,
        ...save.fields,
      };
  }
}
