// How much memory a step needs for its texts, and from that how long a text may be and how many go through the model at once.
// Reckoned from the configuration and the computer's whole memory, never from what is free just now: a run that goes on divides its
// batches as it began, and computers with enough memory come to the same bits.

import { memoryBytes } from '../../base/memory.ts';
import type { ModelConfig } from '../../model/config.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { bytesPerParameter } from '../../protocol/results/suggested-models.ts';
import { planEvaluation } from './batches.ts';
import type { EncodedText } from './encode.ts';
import { addScaled } from './window-steps.ts';

/** What int16 leaves of WebAssembly's 4 GB beside the largest model that it takes. */
export const mostStepBytes = 2.4e9;
/** Node, the engine and the tokenizer. */
export const programBytes = 0.4e9;

/** Of the tokens of a long text, so many are taken to be learned. */
const answerTokens = 256;

/** That a token is multiplied with on its way through the layers. */
export function layerWeights(config: ModelConfig): number {
  const { layers, hiddenSize, intermediateSize, heads, keyValueHeads, headDim } = config;
  const widened = config.architecture === 'rotary' || config.architecture === 'modernbert' ? 3 : 2;
  return layers * hiddenSize * (2 * (heads + keyValueHeads) * headDim + widened * intermediateSize);
}

/**
 * Of one text under activation checkpointing: what is kept between the layers, one layer with its gradients, and the logits.
 * @param learned Tokens that the vocabulary's logits are computed for.
 */
export function stepBytes(config: ModelConfig, tokens: number, learned = Math.min(tokens / 2, answerTokens)): number {
  const { layers, heads, hiddenSize, intermediateSize, vocabSize } = config;
  const layer = 4 * heads * tokens ** 2 + tokens * (12 * hiddenSize + 6 * intermediateSize);
  return Float32Array.BYTES_PER_ELEMENT * (layers * tokens * hiddenSize + layer + 3 * vocabSize * learned);
}

/** What a step may take on a computer: a quarter of its memory, and no more than the weights leave in the widest form that it holds. */
export function stepRoom(config: ModelConfig, memory = memoryBytes()): number {
  const weights = layerWeights(config) + config.vocabSize * config.hiddenSize;
  const left = bytesPerParameter.map(([, bytes]) => memory - programBytes - bytes * weights);
  return Math.min(mostStepBytes, memory / 4, left.find((bytes) => bytes > 0) ?? 0);
}

/** The longest text that one step holds in so many bytes: a multiple of 128, and at least that. @param isAllLearned As plain text is. */
export function tokensWithin(config: ModelConfig, bytes: number, isAllLearned = false): number {
  let tokens = 128;
  while (stepBytes(config, tokens + 128, isAllLearned ? tokens + 128 : undefined) <= bytes) tokens += 128;
  return tokens;
}

type Model = Pick<ModelDefinition, 'config' | 'head'>;

export const longestOf = (texts: readonly EncodedText[]): number =>
  texts.reduce((most, { ids }) => Math.max(most, ids.length), 1);

/** Of the text that needs most. Of a text in windows, those count. */
export function largestBytes({ config, head }: Model, texts: readonly EncodedText[]): number {
  return texts.reduce((most, { ids, windows, target }) => {
    const tokens = windows === undefined ? ids.length : Math.max(...windows);
    if (head.kind !== 'languageModel' || target.kind !== 'completion')
      return Math.max(most, stepBytes(config, tokens, 0));
    const learned = tokens - (target.learned?.[0]?.[0] ?? target.start);
    return Math.max(most, stepBytes(config, tokens), stepBytes(config, tokens, learned));
  }, 1);
}

/** How many texts like the largest of these go through the model together: at least one. */
export function fittingTexts(model: Model, texts: readonly EncodedText[], room = stepRoom(model.config)): number {
  return Math.max(1, Math.floor(room / largestBytes(model, texts)));
}

/** As planEvaluation, each batch in as many parts as the memory asks for. */
export function planByMemory(
  model: Model,
  texts: readonly EncodedText[],
  batchSize: number,
): readonly (readonly number[])[] {
  const lengths = texts.map(({ ids }) => ids.length);
  return planEvaluation(lengths, batchSize).flatMap((places) => {
    const atOnce = Math.min(
      places.length,
      fittingTexts(
        model,
        places.flatMap((place) => texts[place] ?? []),
      ),
    );
    return Array.from({ length: Math.ceil(places.length / atOnce) }, (_, part) =>
      places.slice(part * atOnce, (part + 1) * atOnce),
    );
  });
}

export type StepResult = { readonly loss: number; readonly gradients: Float32Array; readonly tokens: number };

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
