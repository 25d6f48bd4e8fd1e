// Gemma 3 (Gemma team 2025) and MedGemma, as in transformers' Gemma3ForCausalLM. It is Llama with norms before and after each block and on
// queries and keys, a GELU gate, and sliding-window attention in five of every six layers. Only the text part of a multimodal model is
// used.

import { z } from 'zod';

import type { LlamaConfig } from '../config.ts';
import { count, geluOf, invalid, parsed, unsupported, type Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

const theta = z.number().positive().max(1e12);

const schema = z.looseObject({
  hidden_activation: z.string().default('gelu_pytorch_tanh'),
  query_pre_attn_scalar: z.number().positive().max(1e6).default(256),
  sliding_window: count(1 << 24)
    .nullable()
    .default(4096),
  sliding_window_pattern: count(1024).default(6),
  layer_types: z
    .array(z.enum(['sliding_attention', 'full_attention']))
    .max(1024)
    .nullish(),
  rope_local_base_freq: theta.default(10_000),
  rope_parameters: z
    .object({
      full_attention: z.unknown().optional(),
      sliding_attention: z.object({ rope_type: z.literal('default').nullish(), rope_theta: theta.nullish() }).nullish(),
    })
    .nullish(),
  final_logit_softcapping: z.number().nullish(),
  attn_logit_softcapping: z.number().nullish(),
  use_bidirectional_attention: z.boolean().nullish(),
});

/** The published configurations of the larger models omit every field that has its default value. */
const defaults = {
  vocab_size: 262_208,
  hidden_size: 2304,
  intermediate_size: 9216,
  num_hidden_layers: 26,
  num_attention_heads: 8,
  num_key_value_heads: 4,
  head_dim: 256,
  max_position_embeddings: 131_072,
  rope_theta: 1_000_000,
  tie_word_embeddings: true,
  pad_token_id: 0,
  eos_token_id: 1,
};

function readText(modelType: string, json: unknown, fileName: string): LlamaConfig {
  const fields = parsed(schema, json, fileName);
  if (fields.final_logit_softcapping || fields.attn_logit_softcapping)
    throw unsupported(fileName, 'uses logit soft-capping, which is not supported');
  if (fields.use_bidirectional_attention)
    throw unsupported(fileName, 'uses bidirectional attention, like EmbeddingGemma, which is not supported');
  if (geluOf(fields.hidden_activation, fileName) !== 'gelu_tanh')
    throw unsupported(fileName, 'uses an activation other than gelu_pytorch_tanh, which is not supported');
  const { rope_parameters: rope, sliding_window: window, sliding_window_pattern: period } = fields;
  const common = { ...fields, hidden_act: 'silu', rope_parameters: rope?.full_attention };
  const config = readRotaryConfig(modelType, common, fileName, { hasHeadNorms: true, defaults });
  const isSliding =
    fields.layer_types?.map((type) => type === 'sliding_attention') ??
    Array.from({ length: config.layers }, (_, layer) => (layer + 1) % period !== 0);
  if (isSliding.length !== config.layers) throw invalid(fileName, 'layer_types must have one entry for each layer');
  const ropeTheta = rope?.sliding_attention?.rope_theta ?? fields.rope_local_base_freq;
  return {
    ...config,
    activation: 'gelu_tanh',
    attentionScale: 1 / Math.sqrt(fields.query_pre_attn_scalar),
    embeddingScale: Math.sqrt(config.hiddenSize),
    normOffset: 1,
    norms: {
      attentionOutput: 'post_attention_layernorm',
      mlpInput: 'pre_feedforward_layernorm',
      mlpOutput: 'post_feedforward_layernorm',
    },
    sliding: window === null ? null : { isSliding, window, ropeTheta },
  };
}

export const gemma3Text: Family = {
  modelType: 'gemma3_text',
  readConfig: (json, fileName) => readText('gemma3_text', json, fileName),
};

const wholeSchema = z.object({ text_config: z.looseObject({}), eos_token_id: z.unknown().optional() });

/** Extracts the text model's configuration from the config.json of a multimodal model. */
export function gemma3TextFields(json: unknown, fileName: string): Readonly<Record<string, unknown>> {
  const { text_config: text, eos_token_id: ends } = parsed(wholeSchema, json, fileName);
  return { ...text, model_type: 'gemma3_text', ...(ends == null ? {} : { eos_token_id: ends }) };
}

export const gemma3: Family = {
  modelType: 'gemma3',
  readConfig: (json, fileName) => readText('gemma3', gemma3TextFields(json, fileName), fileName),
};
