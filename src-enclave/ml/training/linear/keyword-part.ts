// Fits the linear model that starts from the labels' descriptions: one logistic regression on a text's vectors and keywords. The penalty
// pulls every weight, the bias too, toward what the descriptions say, and rows are not balanced. Ten labels, however they were chosen, then
// change little, and many labels decide for themselves.

import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { keywordFeatures, type KeywordHead } from '../../model/heads/keyword-head.ts';
import type { SparseRow } from '../../model/heads/word-head.ts';
import type { DescriptionStart } from '../head-first/description-start.ts';
import { outputCount, toClasses, toOutputs, type Outputs } from './outputs.ts';
import type { Rescaling } from './rescaling.ts';

/** How far the penalty lets each kind of weight move, relative to those of the standardised vectors. */
const freedom = { status: 2, phrase: 1.4, bias: 0.55, undescribedBias: 6 };

type Weights = { readonly weights: Float32Array };

/** `head` is the initial head, with the weights [classes, width] and then the biases. */
export type KeywordStart = DescriptionStart & { readonly head: Float32Array };

/** Returns the weights of the model before any label, with the shape [width + keyword features + 1, outputs]. */
export function startWeights({ head, labels, keywords, factor, bias }: KeywordStart, outputs: Outputs): Float64Array {
  const { classes } = outputs;
  const width = head.length / classes - 1;
  const weights = new Float64Array(width * classes + keywords.weight.length + classes);
  weights.set(keywords.weight, width * classes);
  for (const label of labels) {
    for (let feature = 0; feature < width; feature++)
      weights[feature * classes + label] = factor * (head[label * width + feature] ?? 0);
    weights[weights.length - classes + label] = factor * (head[width * classes + label] ?? 0) + bias;
  }
  const rows = Array.from({ length: weights.length / classes }, (_, row) =>
    weights.subarray(row * classes, (row + 1) * classes),
  );
  return Float64Array.from(rows.flatMap((row) => [...toOutputs(outputs, row)]));
}

/** @param ofHead The rescaling of a head without keywords. */
export function aroundKeywordStart(ofHead: Rescaling, start: KeywordStart, outputs: Outputs): Rescaling {
  const count = outputCount(outputs);
  const origin = startWeights(start, outputs);
  const isDescribed = (output: number): boolean => outputs.positive !== null || start.labels.includes(output);
  const features = keywordFeatures(start.keywords.descriptions);
  const scales = [
    ...features.flatMap(({ status }) => Array.from({ length: count }, () => freedom[status ? 'status' : 'phrase'])),
    ...Array.from({ length: count }, (_, output) => freedom[isDescribed(output) ? 'bias' : 'undescribedBias']),
  ];
  const firstScaled = origin.length - scales.length;
  const scaled = (values: Float64Array) => values.map((value, at) => value * (scales[at - firstScaled] ?? 1));
  /** Converts the head's weights and bias, and leaves the keywords' between them as they are. */
  const throughHead = (values: Float64Array, convert: (head: Float64Array) => Float64Array): Float64Array => {
    const head = new Float64Array(firstScaled + count);
    head.set(values.subarray(0, firstScaled));
    head.set(values.subarray(-count), firstScaled);
    const converted = convert(head);
    values.set(converted.subarray(0, firstScaled));
    values.set(converted.subarray(firstScaled), values.length - count);
    return values;
  };
  return {
    toWeights: (point, model) =>
      throughHead(scaled(point), (head) => ofHead.toWeights(head, model)).map((value, at) => value + (origin[at] ?? 0)),
    toGradient: (gradient, model) => scaled(throughHead(gradient, (head) => ofHead.toGradient(head, model))),
  };
}

/** Appends a text's keyword features to each of its windows. Pooling over the windows then adds their logits once. */
export function withKeywords(windows: readonly SparseRow[], keywords: readonly number[]): readonly SparseRow[] {
  const [first] = windows;
  if (first === undefined || keywords.length === 0) return windows;
  const places = Int32Array.from([...first.places, ...keywords.map((place) => first.places.length + place)]);
  return windows.map((window) => {
    const values = new Float32Array(places.length).fill(1);
    values.set(window.values);
    return { places, values };
  });
}

/** Separates the model's weights, with the shape [width + keyword features + 1, outputs], into those of a head and of its keywords. */
export function splitKeywordPart(
  outputs: Outputs,
  { weights }: Weights,
  { descriptions, weight }: KeywordHead,
): { readonly head: Weights; readonly keywords: KeywordHead } {
  const count = outputCount(outputs);
  const first = weights.length - count - (weight.length / outputs.classes) * count;
  return {
    head: { weights: Float32Array.from([...weights.subarray(0, first), ...weights.subarray(-count)]) },
    keywords: { descriptions, weight: toClasses(outputs, weights.subarray(first, -count)) },
  };
}

/** Returns the start of a linear stage whose adapter has these initial tensors, or undefined if it reads no keywords. */
export function keywordStartOf(
  { start, headTensors }: { readonly start?: DescriptionStart | undefined; readonly headTensors: readonly string[] },
  initial: NamedTensors,
): KeywordStart | undefined {
  // The weights, which have two axes, come before the bias.
  const tensors = headTensors
    .flatMap((name) => initial.get(name) ?? [])
    .toSorted((a, b) => b.shape.length - a.shape.length);
  return start && { ...start, head: Float32Array.from(tensors.flatMap(({ values }) => [...values])) };
}
