// How much memory a step of a model that writes needs for its texts, and from that how long a text may be and how many go through the
// model at once. Reckoned from the configuration alone, so that every computer divides a batch alike and comes to the same bits.

import type { ModelConfig } from '../../model/config.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { EncodedText } from '../batching/encode.ts';
import { addScaled } from '../batching/window-steps.ts';

/** What int16 leaves of WebAssembly's 4 GB beside the largest model that it takes. */
export const mostStepBytes = 2.4e9;

/** Of the tokens of a long text, so many are taken to be its answer. */
const answerTokens = 256;

/** Of one text under activation checkpointing: what is kept between the layers, one layer with its gradients, and the logits. */
function stepBytes({ layers, heads, hiddenSize, intermediateSize, vocabSize }: ModelConfig, tokens: number): number {
  const layer = 4 * heads * tokens ** 2 + tokens * (12 * hiddenSize + 6 * intermediateSize);
  const logits = 3 * vocabSize * Math.min(tokens / 2, answerTokens);
  return Float32Array.BYTES_PER_ELEMENT * (layers * tokens * hiddenSize + layer + logits);
}

/** The longest text that one step holds in so many bytes: a multiple of 128, and at least that. */
export function tokensWithin(config: ModelConfig, bytes: number): number {
  let tokens = 128;
  while (stepBytes(config, tokens + 128) <= bytes) tokens += 128;
  return tokens;
}

/** How many texts of so many tokens go through the model together: at least one. */
export function fittingTexts({ config, head }: Pick<ModelDefinition, 'config' | 'head'>, tokens: number): number {
  if (head.kind !== 'languageModel') return Infinity;
  return Math.max(1, Math.floor(mostStepBytes / stepBytes(config, tokens)));
}

export type StepResult = { readonly loss: number; readonly gradients: Float32Array; readonly tokens: number };

export const longestOf = (texts: readonly EncodedText[]): number =>
  texts.reduce((most, { ids }) => Math.max(most, ids.length), 1);

/** Gradient accumulation: the sum of a step over parts of its texts. */
export async function inParts(
  texts: readonly EncodedText[],
  atOnce: number,
  step: (some: readonly EncodedText[], part: number) => Promise<StepResult>,
): Promise<StepResult> {
  const first = await step(texts.slice(0, atOnce), 0);
  const gradients = first.gradients.slice();
  let { loss, tokens } = first;
  for (let part = 1; part * atOnce < texts.length; part++) {
    const next = await step(texts.slice(part * atOnce, (part + 1) * atOnce), part);
    addScaled(gradients, next.gradients);
    loss += next.loss;
    tokens += next.tokens;
  }
  return { loss, gradients, tokens };
}
