// Mistral 7B (Jiang et al. 2023) is Llama with sliding-window attention. We limit texts to the length of the window.

import type { Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

export const mistral: Family = {
  modelType: 'mistral',
  readConfig: (json, fileName) =>
    readRotaryConfig('mistral', json, fileName, {
      hasSlidingWindow: true,
      defaults: { num_key_value_heads: 8, max_position_embeddings: 131_072 },
    }),
};
