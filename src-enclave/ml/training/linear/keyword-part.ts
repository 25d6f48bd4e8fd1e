// Fits the linear model that starts from the labels' descriptions: one logistic regression on a text's vectors and keywords. The penalty
// pulls every weight, the bias too, toward what the descriptions say, and rows are not balanced. Ten labels, however they were chosen, then
// change little, and many labels decide for themselves.

import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { meanOf, sumBy, sumOf } from '../../../common/base/sums.ts';
import { keywordFeatures, type KeywordHead } from '../../model/heads/keyword-head.ts';
import type { SparseRow } from '../../model/heads/word-head.ts';
import { labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import type { DescriptionStart } from '../head-first/description-start.ts';
import { outputCount, toClasses, toOutputs, type Outputs } from './outputs.ts';
import type { FittedPart, FittedParts, RowCounts } from './parts.ts';
import type { Rescaling } from './rescaling.ts';

/** How far the penalty lets each kind of weight move, relative to those of the standardised vectors. */
const freedom = { status: 2, phrase: 1.4, bias: 0.55, undescribedBias: 6 };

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

/**
 * Counts the rows that the keywords of each described label find: those with the label, and then those without it.
 * @param keywords The features of each row.
 */
export function matchCounts(
  { labels, keywords: { descriptions } }: Pick<DescriptionStart, 'labels' | 'keywords'>,
  rows: readonly Targeted[],
  keywords: readonly (readonly number[])[],
): readonly number[] {
  const features = keywordFeatures(descriptions);
  const isFound = (row: number, description: number): boolean =>
    (keywords[row] ?? []).some((place) => features[place]?.description === description && !features[place].status);
  return [true, false].flatMap((hasLabel) =>
    labels.map(
      (label, at) => rows.filter((text, row) => labelsOf(text).includes(label) === hasLabel && isFound(row, at)).length,
    ),
  );
}

/** Separates the model's weights, with the shape [width + keyword features + 1, outputs], into those of a head and of its keywords. */
export function splitKeywordPart(
  outputs: Outputs,
  { weights }: Pick<FittedPart, 'weights'>,
  { descriptions, weight }: KeywordHead,
): { readonly head: Pick<FittedPart, 'weights'>; readonly keywords: KeywordHead } {
  const count = outputCount(outputs);
  const first = weights.length - count - (weight.length / outputs.classes) * count;
  return {
    head: { weights: Float32Array.from([...weights.subarray(0, first), ...weights.subarray(-count)]) },
    keywords: { descriptions, weight: toClasses(outputs, weights.subarray(first, -count)) },
  };
}

/** The first rows are often proposed because the description is unsure of them, so they say little about the other texts. */
const minRowsToJudge = 20;
/** The keywords must find this share of the positives. Otherwise the description does not say what the labels mean. */
const minRecall = 1 / 4;
/** If most of their matches are wrong, they must at least match a positive this many times as often as a negative. */
const minLikelihoodRatio = 5;

/** @param matches The totals of `matchCounts`. */
export function areKeywordsUseful(labels: readonly number[], counts: RowCounts, matches: Float64Array): boolean {
  const [right, wrong] = [sumOf([...matches.subarray(0, labels.length)]), sumOf([...matches.subarray(labels.length)])];
  const positives = sumBy(labels, (label) => counts.labels[label] ?? 0);
  const negatives = labels.length * counts.rows - positives;
  const isSpecific = right >= wrong || right * negatives >= minLikelihoodRatio * wrong * positives;
  return right >= minRecall * positives && (isSpecific || counts.rows < minRowsToJudge);
}

/** With fewer positives than this for each label, calibrating and choosing a threshold lose more than they gain. */
const minCasesToBlend = 20;
/** With few positives, the best of several blends wins by chance, so its held-out loss must be lower by this many nats. */
const costOfBlending = 4;

/** Returns true if the model may be used as it is fitted, without a blend or a threshold of its own. */
export function trustsDescriptions(
  { labels }: DescriptionStart,
  { outputs, counts, hasUsefulKeywords }: FittedParts,
): boolean {
  const cases = meanOf(
    labels.map((label) => Math.min(counts.labels[label] ?? 0, counts.rows - (counts.labels[label] ?? 0))),
  );
  const coversLabels = !outputs.isMultiLabel || labels.length === outputs.classes;
  return hasUsefulKeywords && coversLabels && cases < minCasesToBlend;
}

/** Returns true if a blend is clearly better than a model that `trustsDescriptions` allows. */
export const isBlendBetter = ({ rows }: RowCounts, blendLoss: number, ownLoss: number): boolean =>
  rows >= minRowsToJudge && blendLoss + costOfBlending <= ownLoss;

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
