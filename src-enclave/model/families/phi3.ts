// Phi-3, Phi-3.5 and Phi-4 (Abdin et al. 2024), as transformers' Phi3ForCausalLM has them: Llama with one linear for queries, keys
// and values and one for gate and up. Texts are kept within its window, and within the reach of LongRoPE's short factors.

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
