// Parses the config.json of Llama and the decoders derived from it. Each family passes in its differences as traits.

import { z } from 'zod';

import type { LlamaConfig, RopeScaling } from '../config.ts';
import {
  count,
  eosTokenIds,
  epsilon,
  expectDivides,
  invalid,
  padTokenId,
  parsed,
  sizesSchema,
  unsupported,
} from './config-fields.ts';

const theta = z.number().positive().max(1e12).nullish();
const rotaryFraction = z.number().positive().max(1).nullish();

const factors = z.array(z.number().positive().max(1e6)).max(2048).nullish();

const ropeSchema = z.object({
  rope_type: z.string().nullish(),
  type: z.string().nullish(),
  rope_theta: theta,
  partial_rotary_factor: rotaryFraction,
  factor: z.number().positive().max(1e6).nullish(),
  low_freq_factor: z.number().positive().max(1e6).nullish(),
  high_freq_factor: z.number().positive().max(1e6).nullish(),
  original_max_position_embeddings: count(1 << 24).nullish(),
  short_factor: factors,
  attention_factor: z.number().positive().max(1e3).nullish(),
});

const schema = sizesSchema.extend({
  num_key_value_heads: count(1024).nullish(),
  head_dim: count(4096).nullish(),
  max_position_embeddings: count(1 << 24).default(2048),
  original_max_position_embeddings: count(1 << 24).nullish(),
  rms_norm_eps: epsilon.default(1e-6),
  rope_theta: theta,
  partial_rotary_factor: rotaryFraction,
  rope_scaling: ropeSchema.nullish(),
  rope_parameters: ropeSchema.nullish(),
  hidden_act: z.string().default('silu'),
  attention_bias: z.boolean().nullish(),
  mlp_bias: z.boolean().nullish(),
  sliding_window: count(1 << 24).nullish(),
  use_sliding_window: z.boolean().nullish(),
  tie_word_embeddings: z.boolean().default(false),
  pad_token_id: padTokenId,
  eos_token_id: eosTokenIds,
});

/** The ways in which a family differs from Llama. */
type RotaryTraits = {
  /** The attention projections that have a bias if `attention_bias` is set. `always query-key-value` ignores that field. */
  readonly attentionBias?: 'all' | 'query-key-value' | 'always query-key-value';
  readonly hasHeadNorms?: boolean;
  readonly isGateUpFused?: boolean;
  readonly isQueryKeyValueFused?: boolean;
  readonly isRotaryInterleaved?: boolean;
  /** True if `sliding_window` applies to this family, unless `use_sliding_window` is false. */
  readonly hasSlidingWindow?: boolean;
  /** The defaults that transformers uses for missing fields. */
  readonly defaults?: Readonly<Partial<z.input<typeof schema>>>;
};

/** @throws The same failures as `Family.readConfig`. */
export function readRotaryConfig(
  modelType: string,
  json: unknown,
  fileName: string,
  traits: RotaryTraits = {},
): LlamaConfig {
  const fields = parsed(schema, { ...traits.defaults, ...z.record(z.string(), z.unknown()).parse(json) }, fileName);
  const heads = fields.num_attention_heads;
  const keyValueHeads = fields.num_key_value_heads ?? heads;
  expectDivides(keyValueHeads, heads, 'num_key_value_heads', 'num_attention_heads', fileName);
  const givenHeadDim = fields.head_dim ?? null;
  if (givenHeadDim === null) expectDivides(heads, fields.hidden_size, 'num_attention_heads', 'hidden_size', fileName);
  const headDim = givenHeadDim ?? fields.hidden_size / heads;
  if (fields.hidden_act !== 'silu')
    throw unsupported(fileName, 'uses an activation other than silu, which is not supported');
  const rope = fields.rope_parameters ?? fields.rope_scaling ?? null;
  const rotaryDim = Math.floor(headDim * (rope?.partial_rotary_factor ?? fields.partial_rotary_factor ?? 1));
  if (rotaryDim % 2 !== 0 || rotaryDim === 0)
    throw invalid(
      fileName,
      `the rotary dimension must be even and positive, but is ${rotaryDim} (head_dim ${headDim})`,
    );
  const bias = traits.attentionBias ?? 'all';
  const hasBias = fields.attention_bias ?? false;
  // A text that fits in the window gets full attention, so we apply the window only as a limit on text length.
  const window = traits.hasSlidingWindow && fields.use_sliding_window !== false ? fields.sliding_window : null;
  const long = rope === null ? null : longRope(rope, fields, rotaryDim, fileName);
  const isJoint = traits.isQueryKeyValueFused ?? false;
  const [q, k, v] = isJoint ? ['qkv_proj', 'qkv_proj', 'qkv_proj'] : ['q_proj', 'k_proj', 'v_proj'];
  return {
    architecture: 'rotary',
    modelType,
    vocabSize: fields.vocab_size,
    hiddenSize: fields.hidden_size,
    layers: fields.num_hidden_layers,
    heads,
    keyValueHeads,
    headDim,
    intermediateSize: fields.intermediate_size,
    maxPositions: Math.min(fields.max_position_embeddings, window ?? Infinity, long?.positions ?? Infinity),
    hiddenDropout: 0,
    padTokenId: fields.pad_token_id,
    eosTokenIds: fields.eos_token_id,
    weightPrefix: 'model.',
    embeddingName: 'model.embed_tokens.weight',
    attentionModules: { q, k, v, o: 'o_proj' },
    rmsNormEpsilon: fields.rms_norm_eps,
    ropeTheta: rope?.rope_theta ?? fields.rope_theta ?? 10_000,
    ropeScaling: long?.scaling ?? (rope === null ? null : ropeScaling(rope, rotaryDim, fileName)),
    rotaryDim,
    isRotaryInterleaved: traits.isRotaryInterleaved ?? false,
    hasHeadNorms: traits.hasHeadNorms ?? false,
    hasQueryKeyValueBias: bias === 'always query-key-value' || hasBias,
    hasAttentionOutputBias: bias === 'all' && hasBias,
    hasMlpBias: fields.mlp_bias ?? false,
    isGateUpFused: traits.isGateUpFused ?? false,
    isQueryKeyValueFused: isJoint,
    isTied: fields.tie_word_embeddings,
    activation: 'silu',
    attentionScale: 1 / Math.sqrt(headDim),
    embeddingScale: 1,
    normOffset: 0,
    norms: { mlpInput: 'post_attention_layernorm' },
    sliding: null,
  };
}

/**
 * Parses LongRoPE scaling (transformers' modeling_rope_utils.py), or returns null for any other type. LongRoPE switches factors once a text
 * exceeds the original context length. We limit texts to that length, where the short factors apply.
 */
function longRope(
  rope: z.infer<typeof ropeSchema>,
  fields: z.infer<typeof schema>,
  rotaryDim: number,
  fileName: string,
): { readonly scaling: RopeScaling; readonly positions: number } | null {
  if (!['longrope', 'su'].includes(rope.rope_type ?? rope.type ?? '')) return null;
  const positions = fields.original_max_position_embeddings ?? rope.original_max_position_embeddings;
  if (positions == null || positions < 2 || rope.short_factor?.length !== rotaryDim / 2)
    throw invalid(fileName, 'a parameter of the longrope RoPE scaling is missing or invalid');
  const stretch = Math.max(1, rope.factor ?? fields.max_position_embeddings / positions);
  const amplitude = rope.attention_factor ?? Math.sqrt(1 + Math.log(stretch) / Math.log(positions));
  return { scaling: { kind: 'factors', factors: rope.short_factor, amplitude }, positions };
}

function ropeScaling(rope: z.infer<typeof ropeSchema>, rotaryDim: number, fileName: string): RopeScaling | null {
  const kind = rope.rope_type ?? rope.type ?? 'default';
  if (kind === 'default') return null;
  if (kind === 'linear' && rope.factor != null)
    return { kind: 'factors', factors: Array.from({ length: rotaryDim / 2 }, () => rope.factor ?? 1) };
  if (kind !== 'llama3')
    throw unsupported(
      fileName,
      `uses the RoPE scaling ${JSON.stringify(kind.slice(0, 60))}, but only llama3, longrope and linear are supported`,
    );
  const { factor, low_freq_factor: low, high_freq_factor: high, original_max_position_embeddings: original } = rope;
  if (factor == null || low == null || high == null || original == null)
    throw invalid(fileName, 'a parameter of the llama3 RoPE scaling is missing');
  if (high <= low) throw invalid(fileName, 'high_freq_factor must be greater than low_freq_factor');
  return {
    kind: 'llama3',
    factor,
    lowFrequencyFactor: low,
    highFrequencyFactor: high,
    originalMaxPositions: original,
  };
}
