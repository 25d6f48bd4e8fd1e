// SmolLM3 is Llama without rotary positions in some layers, as in transformers' SmolLM3ForCausalLM.

import { z } from 'zod';
import { count, invalid, parsed, type Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

const schema = z.object({
  /** Despite its name, this list has a 1 for each layer that uses rotary positions. */
  no_rope_layers: z.array(z.literal([0, 1])).nullish(),
  no_rope_layer_interval: count(1024).default(4),
});

export const smollm3: Family = {
  modelType: 'smollm3',
  readConfig: (json, fileName) => {
    const { no_rope_layers: listed, no_rope_layer_interval: interval } = parsed(schema, json, fileName);
    const config = readRotaryConfig('smollm3', json, fileName, {
      hasSlidingWindow: true,
      defaults: {
        num_key_value_heads: 4,
        max_position_embeddings: 32_768,
        rope_theta: 2_000_000,
        tie_word_embeddings: true,
        use_sliding_window: false,
      },
    });
    if (listed && listed.length < config.layers)
      throw invalid(fileName, 'no_rope_layers must have an entry for each layer');
    const isRotated = Array.from({ length: config.layers }, (_, layer) =>
      listed ? listed[layer] === 1 : (layer + 1) % interval !== 0,
    );
    return { ...config, isRotated };
  },
};
