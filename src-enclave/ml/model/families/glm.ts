// GLM-4 (GLM team 2024), the successor of ChatGLM, as in transformers' GlmForCausalLM. It is Llama with interleaved rotary positions on
// part of each head, and a fused gate and up projection.

import type { Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

const readGlmConfig = (modelType: string, json: unknown, fileName: string) =>
  readRotaryConfig(modelType, json, fileName, {
    attentionBias: 'query-key-value',
    isGateUpFused: true,
    isRotaryInterleaved: true,
    defaults: {
      num_key_value_heads: 2,
      head_dim: 128,
      max_position_embeddings: 131_072,
      rms_norm_eps: 1.5625e-7,
      partial_rotary_factor: 0.5,
      attention_bias: true,
    },
  });

export const glm: Family = { modelType: 'glm', readConfig: (json, fileName) => readGlmConfig('glm', json, fileName) };

/** The releases from GLM-4-0414 on (Glm4ForCausalLM) have two more norms in each layer. */
export const glm4: Family = {
  modelType: 'glm4',
  readConfig: (json, fileName) => ({
    ...readGlmConfig('glm4', json, fileName),
    norms: {
      attentionOutput: 'post_self_attn_layernorm',
      mlpInput: 'post_attention_layernorm',
      mlpOutput: 'post_mlp_layernorm',
    },
  }),
};
