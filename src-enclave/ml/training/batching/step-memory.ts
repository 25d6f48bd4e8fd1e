// Estimates the memory that a step needs, and derives the maximum text length and micro-batch size from it. The estimate uses the model's
// configuration and the computer's total memory, never the memory that is currently free. A resumed run therefore splits its batches in the
// same way, and all computers with enough memory get bit-identical results.

import { memoryBytes } from '../../../common/base/memory.ts';
import { sumOf } from '../../../common/base/sums.ts';
import type { ModelConfig } from '../../model/config.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { bytesPerParameter } from '../../../common/options/weight-bytes.ts';
import { planEvaluation } from './batches.ts';
import type { EncodedText } from './encode.ts';
import { addScaled } from './window-steps.ts';

/** The memory limit of a step: what remains of WebAssembly's 4 GB after the int16 weights of the largest model that it can load. */
export const maxStepBytes = 2.4e9;
/** The memory taken by Node, the engine and the tokenizer. */
export const programBytes = 0.4e9;

/** The number of tokens of a long text that the loss is assumed to be computed on. */
const answerTokens = 256;

/** Returns the number of weights that a token is multiplied by on its way through the layers. */
export function layerWeights(config: ModelConfig): number {
  const { layers, hiddenSize, intermediateSize, heads, keyValueHeads, headDim } = config;
  const widened = config.architecture === 'rotary' || config.architecture === 'modernbert' ? 3 : 2;
  return layers * hiddenSize * (2 * (heads + keyValueHeads) * headDim + widened * intermediateSize);
}

/**
 * Estimates the bytes that one text needs with activation checkpointing: the activations between layers, one layer with its gradients, and
 * the logits.
 * @param learned The number of tokens for which vocabulary logits are computed.
 */
export function stepBytes(config: ModelConfig, tokens: number, learned = Math.min(tokens / 2, answerTokens)): number {
  const { layers, heads, hiddenSize, intermediateSize, vocabSize } = config;
  const layer = 4 * heads * tokens ** 2 + tokens * (12 * hiddenSize + 6 * intermediateSize);
  return Float32Array.BYTES_PER_ELEMENT * (layers * tokens * hiddenSize + layer + 3 * vocabSize * learned);
}

/**
 * Returns the memory budget of a step, which is the smallest of three limits: `maxStepBytes`, a quarter of the computer's memory, and the
 * memory left after loading the weights in the highest precision that fits.
 */
export function stepMemoryBudget(config: ModelConfig, memory = memoryBytes()): number {
  const weights = layerWeights(config) + config.vocabSize * config.hiddenSize;
  const left = bytesPerParameter.map(([, bytes]) => memory - programBytes - bytes * weights);
  return Math.min(maxStepBytes, memory / 4, left.find((bytes) => bytes > 0) ?? 0);
}

/**
 * Returns the longest text that one step can process in this many bytes, as a multiple of 128 tokens and at least 128.
 * @param isAllLearned True if the loss covers every token, as for plain text.
 */
export function tokensWithin(config: ModelConfig, bytes: number, isAllLearned = false): number {
  let tokens = 128;
  while (stepBytes(config, tokens + 128, isAllLearned ? tokens + 128 : undefined) <= bytes) tokens += 128;
  return tokens;
}

type Model = Pick<ModelDefinition, 'config' | 'head'>;

export const longestOf = (texts: readonly EncodedText[]): number =>
  texts.reduce((most, { ids }) => Math.max(most, ids.length), 1);

/** Returns the bytes needed by the most demanding text. A text with windows is measured by its longest window. */
export function largestBytes({ config, head }: Model, texts: readonly EncodedText[]): number {
  return texts.reduce((most, { ids, windows, target }) => {
    const tokens = windows === undefined ? ids.length : Math.max(...windows);
    if (head.kind !== 'languageModel' || target.kind !== 'completion')
      return Math.max(most, stepBytes(config, tokens, 0));
    const learned = tokens - (target.learned?.[0]?.[0] ?? target.start);
    return Math.max(most, stepBytes(config, tokens), stepBytes(config, tokens, learned));
  }, 1);
}

/** Returns how many texts like the largest of these fit into one micro-batch. The result is at least 1. */
export function fittingTexts(
  model: Model,
  texts: readonly EncodedText[],
  room = stepMemoryBudget(model.config),
): number {
  return Math.max(1, Math.floor(room / largestBytes(model, texts)));
}

/** Returns the bytes of a token's activations that the int16 kernels keep in each layer for the backward pass. */
export const keptTokenBytes = ({ hiddenSize, intermediateSize }: ModelConfig): number =>
  Float32Array.BYTES_PER_ELEMENT * (6 * hiddenSize + 2 * intermediateSize);

/** A batch is divided if its activations exceed this size. That saves as much memory as recomputing layers, and takes no extra pass. */
const maxKeptBytes = 0.9e9;
/** A batch of at most this many tokens is never divided, because reading the weights would then dominate. */
const fewTokens = 256;

/** Returns the number of tokens above which a batch is divided. @param cut The number of layers that the step omits. */
export const maxKeptTokens = (config: ModelConfig, cut = 0): number =>
  Math.max(fewTokens, maxKeptBytes / ((config.layers - cut) * keptTokenBytes(config)));

/** Returns how many of these texts a training step computes at once. */
export function trainedAtOnce(model: Model, texts: readonly EncodedText[], cut = 0): number {
  const lengths = texts.map(({ ids }) => ids.length).toSorted((a, b) => b - a);
  // Any part may get the longest texts.
  const fits = (count: number): boolean => sumOf(lengths.slice(0, count)) <= maxKeptTokens(model.config, cut);
  let parts = 1;
  while (parts < texts.length && !fits(Math.ceil(texts.length / parts))) parts++;
  return Math.min(fittingTexts(model, texts), parts > 1 ? Math.ceil(texts.length / parts) : Infinity);
}

/** Works like `planEvaluation`, but splits each batch further if it would not fit into memory. */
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

/** Accumulates the loss and gradients of a step over micro-batches of `atOnce` texts. */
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
