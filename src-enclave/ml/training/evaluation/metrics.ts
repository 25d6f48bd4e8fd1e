// Computes classification metrics from predicted probabilities. They follow scikit-learn where it has the metric, and each function states
// its conventions.

import { meanOf } from '../../../common/base/sums.ts';
import { expectDefined, expectPositiveInteger } from '../../../common/base/expect.ts';
import { accuracy, countConfusion, macroF1, matthewsCorrelation } from './confusion.ts';
import type { ConfusionCounts } from './confusion.ts';

type ClassificationMetrics = {
  readonly accuracy: number;
  readonly macroF1: number;
  readonly matthews: number;
  /** Null if it is undefined, because some class has no rows or has all of them. */
  readonly auroc: number | null;
  readonly expectedCalibrationError: number;
  readonly brier: number;
  readonly confusion: ConfusionCounts;
};

const calibrationBins = 15;

/**
 * Computes all metrics of a classifier from `probabilities[row][class]` and the true labels. Pass the predicted labels as `said` if a
 * threshold makes them differ from the most likely ones.
 * @throws RangeError if there are no rows, a row does not have `classes` entries, or a label is out of range.
 */
export function classificationMetrics(
  probabilities: readonly ArrayLike<number>[],
  truth: readonly number[],
  classes: number,
  said: readonly number[] = probabilities.map(predictedClass),
): ClassificationMetrics {
  expectPositiveInteger(truth.length, 'rows');
  if (probabilities.length !== truth.length || probabilities.some((row) => row.length !== classes))
    throw new RangeError(`there must be ${classes} probabilities for each of ${truth.length} rows`);
  const confusion = countConfusion(truth, said, classes);
  return {
    accuracy: accuracy(confusion),
    macroF1: macroF1(confusion),
    matthews: matthewsCorrelation(confusion),
    auroc: auroc(probabilities, truth, classes),
    expectedCalibrationError: expectedCalibrationError(probabilities, truth),
    brier: brierScore(probabilities, truth),
    confusion,
  };
}

/** Returns the class with the highest score. Ties go to the lowest index. */
export function predictedClass(scores: ArrayLike<number>): number {
  let best = 0;
  for (let label = 1; label < scores.length; label++) if (at(scores, label) > at(scores, best)) best = label;
  return best;
}

/** Returns the AUROC of the second class if there are two, and otherwise the mean one-versus-rest AUROC. */
function auroc(probabilities: readonly ArrayLike<number>[], truth: readonly number[], classes: number): number | null {
  const ofClass = (label: number): number | null =>
    binaryAuroc(
      probabilities.map((row) => at(row, label)),
      truth.map((own) => own === label),
    );
  if (classes === 2) return ofClass(1);
  const areas = Array.from({ length: classes }, (_, label) => ofClass(label)).filter((area) => area !== null);
  return areas.length < classes ? null : meanOf(areas);
}

/**
 * Returns the area under the ROC curve: the probability that a positive row scores above a negative one, with ties counting half. It is
 * computed from ranks (Mann-Whitney), and is null unless there are both positives and negatives.
 */
export function binaryAuroc(scores: readonly number[], isPositive: readonly boolean[]): number | null {
  const rows = scores.map((score, index) => ({ score, isPositive: isPositive[index] === true }));
  rows.sort((left, right) => left.score - right.score);
  const positives = rows.filter((row) => row.isPositive).length;
  const negatives = rows.length - positives;
  if (positives === 0 || negatives === 0) return null;
  let rankSum = 0;
  for (let start = 0; start < rows.length;) {
    let end = start;
    let positivesHere = 0;
    while (end < rows.length && rows[end]?.score === rows[start]?.score) {
      if (rows[end]?.isPositive === true) positivesHere++;
      end++;
    }
    // Tied rows share the mean of the ranks start + 1 … end.
    rankSum += (positivesHere * (start + 1 + end)) / 2;
    start = Math.max(end, start + 1);
  }
  return (rankSum - (positives * (positives + 1)) / 2) / (positives * negatives);
}

/**
 * Returns the top-label calibration error over 15 equal-width bins (low, high], weighted by their row counts (Guo et al., arXiv
 * 1706.04599).
 */
export function expectedCalibrationError(
  probabilities: readonly ArrayLike<number>[],
  truth: readonly number[],
): number {
  const bins = Array.from({ length: calibrationBins }, () => ({ rows: 0, correct: 0, confidence: 0 }));
  for (const [index, row] of probabilities.entries()) {
    const predicted = predictedClass(row);
    const confidence = at(row, predicted);
    const bin = bins.find((_, number) => confidence <= upperEdge(number)) ?? bins.at(-1);
    if (bin === undefined) continue;
    bin.rows++;
    bin.confidence += confidence;
    if (predicted === truth[index]) bin.correct++;
  }
  const gaps = bins.filter(({ rows }) => rows > 0).map(({ correct, confidence }) => Math.abs(correct - confidence));
  return gaps.reduce((sum, gap) => sum + gap, 0) / truth.length;
}

// The edges match numpy.linspace: each is a multiple of the rounded width, and the last is exactly 1.
function upperEdge(bin: number): number {
  return bin === calibrationBins - 1 ? 1 : (bin + 1) * (1 / calibrationBins);
}

/** Returns the squared distance to the one-hot label, summed over classes and averaged over rows. It ranges from 0 to 2. */
function brierScore(probabilities: readonly ArrayLike<number>[], truth: readonly number[]): number {
  return meanOf(
    probabilities.map((row, index) =>
      Array.from(row).reduce((sum, value, label) => sum + (value - (label === truth[index] ? 1 : 0)) ** 2, 0),
    ),
  );
}

function at(values: ArrayLike<number>, index: number): number {
  return expectDefined(values[index], 'probability');
}
