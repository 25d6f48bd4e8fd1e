// Implements prompt tuning (Lester et al. 2021): trained embeddings of virtual tokens are prepended to every text. They are treated like
// ordinary tokens, with positions from 0 and, in BERT, in the first segment.

import type { Adapter } from './adapter.ts';

export type PromptConfig = { readonly kind: 'prompt'; readonly virtualTokens: number };

const promptParameter = 'prompt_encoder.embedding.weight';

/** Initialises the prompt at the scale of real embeddings. PEFT's standard deviation of 1 would take most of a short run to shrink. */
export function promptAdapter({ virtualTokens }: PromptConfig, hiddenSize: number): Adapter {
  const shape = [virtualTokens, hiddenSize];
  return {
    parameters: [{ name: promptParameter, shape, init: { kind: 'normal', deviation: 0.02 } }],
    virtualTokens,
    hooks: (graph) => ({
      virtualTokens: 0,
      linear: (_site, _input, baseOutput) => baseOutput,
      prefix: () => null,
      prompt: graph.parameter(promptParameter, shape),
    }),
  };
}
