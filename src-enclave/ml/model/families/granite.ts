// The dense Granite models (IBM 2024) are Llama with four multipliers, as in transformers' GraniteForCausalLM.

import { z } from 'zod';
import { parsed, type Family } from './config-fields.ts';
import { readRotaryConfig } from './rotary-config.ts';

const multiplier = z.number().positive().max(1e6).default(1);

const schema = z.object({
  embedding_multiplier: multiplier,
  attention_multiplier: multiplier,
  residual_multiplier: multiplier,
  logits_scaling: multiplier,
});

export const granite: Family = {
  modelType: 'granite',
  readConfig: (json, fileName) => {
    const fields = parsed(schema, json, fileName);
    return {
      ...readRotaryConfig('granite', json, fileName),
      attentionScale: fields.attention_multiplier,
      multipliers: {
        input: fields.embedding_multiplier,
        residual: fields.residual_multiplier,
        logits: 1 / fields.logits_scaling,
      },
    };
  },
};
