// Histograms of one label's scores, for positive rows (`cases`) and negative rows (`others`). Histograms can be summed over hospitals, and
// the AUROC of the sum approximates that of all rows. A positive and a negative in the same bin count as a tie, and the share of such pairs
// bounds the error.

import { meanOf, sumBy, sumOf } from '../../common/base/sums.ts';
import { minShownCount } from '../../common/schemas/study/count-terms.ts';
import type { Figures } from '../../common/schemas/study/counts.ts';
import type { Histogram } from '../../common/schemas/results/auroc.ts';

/**
 * Bins are evenly spaced in asinh(log-odds / `fine`), up to log-odds of ±`widest`. They are narrowest near 0.5, where an uncertain model
 * puts all its scores.
 */
const [fine, widest] = [0.01, 30];
const reach = Math.asinh(widest / fine);
export const minRowsPerCalibrationBin = 10;

export function binOf(probability: number, bins: number): number {
  const place = Math.asinh(Math.log(probability / (1 - probability)) / fine) / reach;
  return Math.max(0, Math.min(bins - 1, Math.floor(((place + 1) / 2) * bins))) || 0;
}

/**
 * Replaces each score by the mean of its group (microaggregation: Domingo-Ferrer and Mateo-Sanz 2002). A group is a run of at least
 * `minShownCount` rows in the order of their scores, whatever their labels. So no bin holds fewer rows, and none shows a row's own score.
 * @param scores There must be at least `minShownCount`.
 */
export function groupedScores(scores: readonly number[]): number[] {
  const sorted = scores.map((score, row) => ({ score, row })).toSorted((left, right) => left.score - right.score);
  const groups = Math.max(1, Math.floor(scores.length / minShownCount));
  const startOf = (group: number): number => Math.floor((group * scores.length) / groups);
  const grouped = [...scores];
  for (let group = 0; group < groups; group++) {
    const members = sorted.slice(startOf(group), startOf(group + 1));
    const mean = meanOf(members.map(({ score }) => score));
    for (const { row } of members) grouped[row] = mean;
  }
  return grouped;
}

/** Estimates the largest error that grouping adds to an AUROC: half the share of an average hospital's rows that one group holds. */
export const groupingError = (rows: number, hospitals: number): number => (minShownCount * hospitals) / (2 * rows);

const probabilityOf = (bin: number, bins: number): number =>
  1 / (1 + Math.exp(-fine * Math.sinh(((2 * bin + 1) / bins - 1) * reach)));

/** Returns the histogram of the opposite label in a binary task. */
export const mirrored = ({ cases, others }: Histogram): Histogram => ({
  cases: others.toReversed(),
  others: cases.toReversed(),
});

/** Returns the Brier score that the rows would have at the probabilities of their bins. */
export function brierOf({ cases, others }: Histogram): number {
  const squares = (rows: readonly number[], truth: number): number =>
    sumBy(rows, (count, bin) => count * (probabilityOf(bin, rows.length) - truth) ** 2);
  return (squares(cases, 1) + squares(others, 0)) / (sumOf(cases) + sumOf(others));
}

export function calibrationOf({ cases, others }: Histogram): NonNullable<Figures['calibration']> {
  const tenths = Array.from({ length: 10 }, () => ({ rows: 0, predicted: 0, observed: 0 }));
  for (const [bin, here] of cases.entries()) {
    const [probability, rows] = [probabilityOf(bin, cases.length), here + (others[bin] ?? 0)];
    const tenth = tenths[Math.min(9, Math.floor(10 * probability))];
    if (tenth === undefined) continue;
    tenth.rows += rows;
    tenth.predicted += rows * probability;
    tenth.observed += here;
  }
  return tenths
    .filter(({ rows }) => rows >= minRowsPerCalibrationBin)
    .map(({ rows, predicted, observed }) => ({ rows, predicted: predicted / rows, observed: observed / rows }));
}
