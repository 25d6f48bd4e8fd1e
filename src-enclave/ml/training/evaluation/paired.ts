// Compares two models on the same rows by the first model's main metric. The confidence interval of a difference in accuracy is Newcombe's
// paired interval, and that of F1 is a paired percentile bootstrap over rows (Koehn, EMNLP 2004). The bootstrap is seeded, so the same
// predictions give the same interval.

import { isDeepStrictEqual } from 'node:util';
import { createRandom } from '../../../common/base/random.ts';
import { measureOf } from '../../../common/schemas/results/case-figures.ts';
import { pairedDifference } from '../../../common/schemas/results/confidence-intervals.ts';
import type { Metrics, Paired } from '../../../common/schemas/results/metrics.ts';
import type { Prediction } from './evaluation.ts';
import { microF1, type Matches } from './label-metrics.ts';

/** The predictions of the main model on a set of rows, with the true labels. */
export type Answers = {
  readonly labels: readonly string[];
  readonly truth: readonly number[];
  readonly said: readonly Prediction[];
  /** The main model's metrics, which determine the metric to compare by. */
  readonly metrics: Metrics;
};

const resamples = 1000;
/**
 * If the models differ on fewer rows than this, no sign test can reach p < 0.05, so the interval includes 0 whatever the bootstrap finds.
 */
const minDifferingRows = 6;

const classesIn = (said: readonly Prediction[]): readonly number[] => said.filter((one) => typeof one === 'number');
const matchesIn = (said: readonly Prediction[]): readonly Matches[] => said.filter((one) => typeof one !== 'number');

/**
 * Returns the F1 of the label `only` or, if that is null, the mean F1 of the labels that occur. `weights` says how many times each row
 * counts.
 */
function f1Of({ labels, truth }: Answers, said: readonly number[], only: number | null, weights: Int32Array): number {
  const [right, both] = [new Float64Array(labels.length), new Float64Array(labels.length)];
  for (let row = 0; row < truth.length; row++) {
    const [own, given, weight] = [truth[row] ?? 0, said[row] ?? 0, weights[row] ?? 0];
    both[own] = (both[own] ?? 0) + weight;
    both[given] = (both[given] ?? 0) + weight;
    if (own === given) right[own] = (right[own] ?? 0) + weight;
  }
  const scores = [...both].flatMap((all, label) =>
    all > 0 && (only ?? label) === label ? [(2 * (right[label] ?? 0)) / all] : [],
  );
  return scores.reduce((sum, score) => sum + score, 0) / Math.max(1, scores.length);
}

/** Counts the rows on which only the first model, or only the second, was right. */
function onlyOne({ truth, said }: Answers, other: readonly Prediction[]): { onlyFirst: number; onlySecond: number } {
  const isRight = (one: Prediction | undefined, label: number): boolean =>
    typeof one === 'object' ? 2 * one.right === one.given + one.wanted : one === label;
  const where = (right: readonly Prediction[], wrong: readonly Prediction[]): number =>
    truth.filter((label, row) => isRight(right[row], label) && !isRight(wrong[row], label)).length;
  return { onlyFirst: where(said, other), onlySecond: where(other, said) };
}

/** @param other The other model's predictions on the same rows. */
export function pairedWith(first: Answers, other: readonly Prediction[]): Paired {
  const { labels, truth, said, metrics } = first;
  const examples = truth.length;
  const measure = measureOf(metrics);
  if (measure === 'accuracy') {
    const score = truth.filter((label, row) => other[row] === label).length / examples;
    return { measure, score, ...pairedDifference({ ...onlyOne(first, other), examples }, score) };
  }
  const only = measure === 'f1' ? labels.indexOf(metrics.finding?.label ?? '') : null;
  const weights = new Int32Array(examples).fill(1);
  const scorer = (given: readonly Prediction[]): (() => number) => {
    const [classes, matches] = [classesIn(given), matchesIn(given)];
    return () => (measure === 'microF1' ? microF1(matches, weights) : f1Of(first, classes, only, weights));
  };
  const [ofFirst, ofOther] = [scorer(said), scorer(other)];
  const score = ofOther();
  const differenceNow = (): number => ofFirst() - ofOther();
  const difference = differenceNow();
  const random = createRandom(0, 'paired bootstrap');
  const drawn = Float64Array.from({ length: resamples }, () => {
    weights.fill(0);
    for (let draw = 0; draw < examples; draw++) {
      const row = random.integer(examples);
      weights[row] = (weights[row] ?? 0) + 1;
    }
    return differenceNow();
  }).toSorted();
  const tail = Math.floor(0.025 * resamples);
  const isFew = said.filter((one, row) => !isDeepStrictEqual(one, other[row])).length < minDifferingRows;
  const inside = isFew ? [difference, 0] : [difference];
  const [low, high] = [Math.min(drawn[tail] ?? -1, ...inside), Math.max(drawn.at(-1 - tail) ?? 1, ...inside)];
  return { measure, score, difference, low, high };
}

/** Compares a local-only model with the federated one on the same rows. Returns an empty object for generative tasks. */
export function besideShared(own: readonly Prediction[], shared: Answers): Pick<Metrics, 'besideShared'> {
  if (own.length === 0 || own.length !== shared.said.length) return {};
  const { onlyFirst, onlySecond } = onlyOne(shared, own);
  const paired = measureOf(shared.metrics) === 'accuracy' ? {} : { paired: pairedWith(shared, own) };
  return { besideShared: { onlyThis: onlySecond, onlyShared: onlyFirst, ...paired } };
}
