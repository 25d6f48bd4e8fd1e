// Qwen2 and Qwen2.5 (Yang et al. 2024) are Llama with biases in the query, key and value projections.

import type { Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

export const qwen2: Family = {
  modelType: 'qwen2',
  readConfig: (json, fileName) =>
    readRotaryConfig('qwen2', json, fileName, {
      attentionBias: 'always query-key-value',
      hasSlidingWindow: true,
      defaults: { max_position_embeddings: 32_768, use_sliding_window: false },
    }),
};
