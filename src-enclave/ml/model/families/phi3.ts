// Phi-3, Phi-3.5 and Phi-4 (Abdin et al. 2024), as in transformers' Phi3ForCausalLM: Llama with a fused query, key and value projection and
// a fused gate and up projection. We limit texts to the sliding window and to the length for which LongRoPE's short factors apply.

import type { Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

export const phi3: Family = {
  modelType: 'phi3',
  readConfig: (json, fileName) =>
    readRotaryConfig('phi3', json, fileName, {
      isQueryKeyValueFused: true,
      isGateUpFused: true,
      hasSlidingWindow: true,
      defaults: { max_position_embeddings: 4096, original_max_position_embeddings: 4096, rms_norm_eps: 1e-5 },
    }),
};
