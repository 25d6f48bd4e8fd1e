// The dense Qwen3 models (Yang et al. 2025) are Llama with a norm on each head's queries and keys.

import type { Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

export const qwen3: Family = {
  modelType: 'qwen3',
  readConfig: (json, fileName) =>
    readRotaryConfig('qwen3', json, fileName, {
      hasHeadNorms: true,
      hasSlidingWindow: true,
      defaults: { head_dim: 128, max_position_embeddings: 32_768, use_sliding_window: false },
    }),
};
