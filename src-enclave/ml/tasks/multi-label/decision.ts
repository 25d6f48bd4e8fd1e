// Calibrates multi-label logits into probabilities and chooses a threshold for each label. It uses Platt scaling (Platt 1999), first over
// all labels and then per label, and sets thresholds at half of the achievable F1 (Lipton et al. 2014, arXiv 1402.1892). The functions are
// pure. Never fit the calibration on the training set or the test set.

import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';
import { labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import type { Decision } from '../../../common/schemas/results/decision.ts';
import { maxDenseLabels } from '../../../common/wire/linear-sums.ts';
import type { Histogram } from '../../training/evaluation/evaluation.ts';
import { binned } from '../../training/linear/histograms.ts';
import { mixOfCounts } from '../../training/linear/label-prior.ts';
import { alongCurve, fitCurve } from '../../training/evaluation/calibration-curve.ts';

type Two = readonly [number, number];
type Point = { readonly x: Two; readonly isCase: boolean; readonly rows: number };
/** Adds a value to a total, once for each of the rows. */
type Add = (total: number, value: number, rows: number) => number;

/**
 * Up to this many rows × labels, every row is added by itself, and that rounding must stay, so that a resumed study publishes the same
 * bits. Beyond it, time and memory depend only on the number of bins.
 */
const maxSingleScores = 2 ** 23;
const addAtOnce: Add = (total, value, rows) => total + rows * value;
const addSingly: Add = (total, value, rows) => {
  let sum = total;
  for (let row = 0; row < rows; row++) sum += value;
  return sum;
};

const minRows = 10;
/** The precisions of the Gaussian priors. A label with few positives stays close to the calibration of all labels. */
const precisions = { ofAll: [0.5, 0.5], ofOne: [10, 4] } as const;
/** The weight of macro-F1 relative to micro-F1. It lowers the thresholds of rare labels at almost no cost to the common ones. */
const macroWeight = 0.25;

export const logOdds = (share: number): number => Math.log(Math.max(share, 1e-12) / Math.max(1 - share, 1e-12));

const storedThreshold = (decision: Decision | null, label: number): number =>
  decision?.labels?.[label]?.threshold ?? 0.5;

const curved = (curve: Decision['curve'], probability: number): number =>
  curve ? sigmoid(alongCurve(curve)(Math.log(probability / (1 - probability)))) : probability;

/** Returns the reported probability from which a label is predicted. Without a fitted decision it is 0.5. */
export const thresholdOf = (decision: Decision | null, label: number): number =>
  curved(decision?.curve, storedThreshold(decision, label));

export function decide(logits: ArrayLike<number>, decision: Decision | null) {
  const [calibrate, labels] = [alongCurve(decision?.curve), new Array<number>()];
  const probabilities = Float64Array.from(logits, (logit, label) => {
    const { scale = 1, shift = 0 } = decision?.labels?.[label] ?? {};
    if (sigmoid(scale * logit + shift) >= storedThreshold(decision, label)) labels.push(label);
    return sigmoid(calibrate(scale * logit + shift));
  });
  return { probabilities, labels };
}

const rowsIn = (bins: Histogram): number => sumBy(bins, ({ rows }) => rows);

/** Fits a logistic regression on two features by Newton's method, regularised towards the weights 1 and 0. */
function logisticWeights(points: readonly Point[], [ofFirst, ofSecond]: Two, add: Add): Two {
  let a = 1;
  let b = 0;
  for (let step = 0, moved = Infinity; step < 100 && moved > 1e-6; step++) {
    let slopeA = ofFirst * (a - 1);
    let slopeB = ofSecond * b;
    let aa = ofFirst;
    let ab = 0;
    let bb = ofSecond;
    for (const { x, isCase, rows } of points) {
      const first = x[0];
      const second = x[1];
      const probability = sigmoid(a * first + b * second);
      const error = probability - Number(isCase);
      const curve = probability * (1 - probability);
      slopeA = add(slopeA, error * first, rows);
      slopeB = add(slopeB, error * second, rows);
      aa = add(aa, curve * first * first, rows);
      ab = add(ab, curve * first * second, rows);
      bb = add(bb, curve * second * second, rows);
    }
    const determinant = aa * bb - ab * ab;
    const [byA, byB] = [(bb * slopeA - ab * slopeB) / determinant, (aa * slopeB - ab * slopeA) / determinant];
    moved = Math.hypot(byA, byB);
    // Damp the step, because full Newton steps overshoot far from the minimum.
    const share = Math.min(1, 1 / ((1 + step / 4) * moved));
    [a, b] = [a - share * byA, b - share * byB];
  }
  return [a, b];
}

/**
 * Returns each label's threshold: half of a weighted mean of micro-F1 and the label's own F1. Both are the F1 expected from the
 * probabilities, not the observed one, so the threshold of a label with three positives does not overfit them.
 * @param probabilities A histogram of each label's probabilities.
 */
function thresholdsOf(probabilities: readonly Histogram[], add: Add): readonly number[] {
  const totalOf = (bins: Histogram): number => bins.reduce((total, { score, rows }) => add(total, score, rows), 0);
  let thresholds = probabilities.map(() => 0.5);
  for (let step = 0; step < 8; step++) {
    const expected = probabilities.map((own, label) => {
      const given = own.filter(({ score }) => score >= (thresholds[label] ?? 0));
      return { right: totalOf(given), both: rowsIn(given) + totalOf(own) + 1e-9 };
    });
    const both = sumOf(expected.map((one) => one.both));
    const micro = (2 * sumOf(expected.map(({ right }) => right))) / both;
    thresholds = expected.map((one) => {
      const weight = (macroWeight * both) / (expected.length * one.both);
      // The threshold is at least a quarter of micro-F1. Otherwise a label that is never detected would be predicted for every row.
      return Math.max(micro / 4, 0.01, (micro + (weight * 2 * one.right) / one.both) / (2 * (1 + weight)));
    });
  }
  return thresholds;
}

/** Fits the calibration and the thresholds on a histogram of each label's logits. Returns null if there are too few rows. */
export function fitHistograms(
  histograms: readonly Histogram[],
  _?: number | null,
  fixedThreshold?: number,
): Decision | null {
  const heldOut = rowsIn(histograms[0] ?? []);
  if (fixedThreshold !== undefined) {
    const labels = histograms.map(() => ({ scale: 1, shift: 0, threshold: fixedThreshold }));
    return { schema: 1, rows: heldOut, scale: 1, finding: null, labels };
  }
  if (heldOut < minRows) return null;
  const add = sumBy(histograms, rowsIn) > maxSingleScores ? addAtOnce : addSingly;
  const cases = histograms.map((own) => rowsIn(own.filter(({ isCase }) => isCase)));
  const { prior } = mixOfCounts(cases, heldOut, true);
  const points = histograms.map((own, label) =>
    own.map(({ score, isCase, rows }): Point => ({ x: [score, prior[label] ?? 0], isCase, rows })),
  );
  const [ofLogit, ofPrior] = logisticWeights(points.flat(), precisions.ofAll, add);
  const calibrated = points.map((own, label) => {
    const scores = own.map(({ x, isCase, rows }): Point => ({ x: [ofLogit * x[0] + ofPrior * x[1], 1], isCase, rows }));
    const [times, plus] = logisticWeights(scores, precisions.ofOne, add);
    const logits = scores.map(({ x, isCase, rows }) => ({ score: times * x[0] + plus, isCase, rows }));
    return { scale: times * ofLogit, shift: times * ofPrior * (prior[label] ?? 0) + plus, logits };
  });
  // A model with few labels gets no curve, so a loading script that does not know curves computes the same probabilities.
  const curve = histograms.length > maxDenseLabels ? fitCurve(calibrated.flatMap(({ logits }) => logits)) : undefined;
  const [calibrate, inverse] = [alongCurve(curve), curve?.map(([x, y]): [number, number] => [y, x])];
  const thresholds = thresholdsOf(
    calibrated.map(({ logits }) => logits.map((bin) => ({ ...bin, score: sigmoid(calibrate(bin.score)) }))),
    add,
  ).map((threshold) => curved(inverse, threshold));
  const labels = calibrated.map(({ scale, shift }, label) => ({ scale, shift, threshold: thresholds[label] ?? 0.5 }));
  return { schema: 1, rows: heldOut, scale: 1, finding: null, labels, ...(curve && { curve }) };
}

/** More logits than this are counted in the bins of the linear stage first, because each takes about 300 bytes during the fit. */
const maxExactLogits = 2 ** 20;

/** Fits the same on the logits of rows. Returns null if there are too few rows or a logit is not finite. */
export function fitDecision(logits: readonly ArrayLike<number>[], texts: readonly Targeted[]): Decision | null {
  if (logits.some((row) => !Array.from(row).every(Number.isFinite))) return null;
  const [truth, labels] = [texts.map((text) => new Set(labelsOf(text))), logits[0]?.length ?? 0];
  const histogramOf = (label: number): Histogram => {
    const own = logits.map((row, at) => ({ score: row[label] ?? 0, isCase: truth[at]?.has(label) === true, rows: 1 }));
    return logits.length * labels > maxExactLogits ? binned(own) : own;
  };
  return fitHistograms(Array.from({ length: labels }, (_, label) => histogramOf(label)));
}
