// Turns logits into probabilities and a label, and fits that mapping on validation rows. It uses temperature scaling (Guo et al., arXiv
// 1706.04599) or, for a rare finding, Platt scaling with smoothed targets (Platt 1999) and the threshold with the best F1. The functions
// are pure and deterministic. Never fit on rows that the model was trained on, or on the test set.

import { softmax } from '../../../common/base/softmax.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';
import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import {
  minTargetSensitivity,
  findingLabel,
  rareBelow,
  type Decision,
  type OperatingPoint,
} from '../../../common/schemas/results/decision.ts';
import type { Histogram } from '../../training/evaluation/evaluation.ts';
import { predictedClass } from '../../training/evaluation/metrics.ts';

export type Decided = { readonly probabilities: Float64Array; readonly label: number };

/** Validation rows with the same score, which is the finding's logit minus the other logit. */
type Scored = Histogram[number];

/** Sums a value over all rows of a histogram. By default it counts them. */
const sumOver = (bins: Histogram, of: (bin: Scored) => number = () => 1): number =>
  sumBy(bins, (bin) => bin.rows * of(bin));

/** The minimum numbers of rows, and of rows in each of two classes, that are needed to calibrate the probabilities. */
const minRows = 10;
const minCases = 2;
const maxScale = 100;
/** The precision of a Gaussian prior on the logarithm of the scale. It keeps the scale near 1 if there are few rows. */
const priorPrecision = 0.5;
const thresholdsTried = 400;

const at = (values: ArrayLike<number>, index: number): number => expectDefined(values[index], 'logit');

/** Returns the probabilities and the predicted label for one text. Without a decision, these are the softmax and the most likely label. */
export function decide(logits: ArrayLike<number>, decision: Decision | null): Decided {
  const { scale = 1, finding = null } = decision ?? {};
  const probabilities = softmax(
    Float64Array.from(logits, (logit, label) => scale * logit + (label === finding?.label ? finding.shift : 0)),
  );
  if (finding === null) return { probabilities, label: predictedClass(probabilities) };
  const isFound = at(probabilities, finding.label) >= finding.threshold;
  return { probabilities, label: isFound ? finding.label : 1 - finding.label };
}

/** Finds the root of an increasing function by bisection. If there is none in the range, it converges to the nearer end. */
function rootOf(rising: (x: number) => number, from: number, to: number): number {
  let [low, high] = [from, to];
  for (let step = 0; step < 24; step++) {
    const middle = (low + high) / 2;
    if (rising(middle) < 0) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/**
 * Returns the scale that minimises the loss plus the prior. @param slope The derivative of the summed cross-entropy with respect to the
 * scale.
 */
function bestScale(slope: (scale: number) => number): number {
  const bound = Math.log(maxScale);
  return Math.exp(rootOf((log) => Math.exp(log) * slope(Math.exp(log)) + priorPrecision * log, -bound, bound));
}

/**
 * Fits the inverse temperature. The true label's target is (n + 1) / (n + 2) instead of 1, so a perfect validation score does not make the
 * model certain.
 * @param sizes The number of rows that each entry stands for.
 */
function temperatureScale(
  logits: readonly ArrayLike<number>[],
  truth: readonly number[],
  sizes = truth.map(() => 1),
): number {
  const doubt = 1 / (sumOf(sizes) + 2);
  return bestScale((scale) =>
    sumBy(logits, (row, index) => {
      const wanted = (label: number): number => (label === truth[index] ? 1 - doubt : doubt / (row.length - 1));
      const probabilities = softmax(Float64Array.from(row, (logit) => scale * logit));
      return (
        at(sizes, index) *
        probabilities.reduce((sum, share, label) => sum + (share - wanted(label)) * at(row, label), 0)
      );
    }),
  );
}

function plattScaling(rows: Histogram, cases: number): { readonly scale: number; readonly shift: number } {
  const [ofCase, ofOther] = [(cases + 1) / (cases + 2), 1 / (sumOver(rows) - cases + 2)];
  const reach = rows.reduce((most, { score }) => Math.max(most, Math.abs(score)), 0);
  const centre = sumOver(rows, ({ score }) => score) / sumOver(rows);
  const error = ({ score, isCase }: Scored, scale: number, shift: number): number =>
    sigmoid(scale * score + shift) - (isCase ? ofCase : ofOther);
  const shiftFor = (scale: number): number =>
    rootOf((shift) => sumOver(rows, (row) => error(row, scale, shift)), -scale * reach - 20, scale * reach + 20);
  const scale = bestScale((tried) => {
    const shift = shiftFor(tried);
    return sumOver(rows, (row) => error(row, tried, shift) * (row.score - centre));
  });
  return { scale, shift: shiftFor(scale) };
}

/**
 * Returns the log-odds threshold with the best F1. Each row is smoothed, more strongly if there are few positives, so no single row decides
 * the threshold. If the classes are separable, it lies in the middle of the gap.
 * @param rows Their scores are calibrated log-odds.
 */
function bestCut(rows: Histogram, cases: number): number {
  const width = 1 / Math.sqrt(cases);
  const low = rows.reduce((least, { score }) => Math.min(least, score), Infinity);
  const high = rows.reduce((most, { score }) => Math.max(most, score), -Infinity);
  let best = { cut: 0, errors: Infinity };
  for (let step = 0; step <= thresholdsTried; step++) {
    const cut = low + ((high - low) * step) / thresholdsTried;
    const wrong = sumOver(rows, ({ score, isCase }) => sigmoid((isCase ? cut - score : score - cut) / width));
    // Errors per true positive are lowest where F1 is highest, and keep their precision when F1 is close to 1.
    const errors = wrong / sumOver(rows, ({ score, isCase }) => (isCase ? sigmoid((score - cut) / width) : 0));
    if (errors < best.errors) best = { cut, errors };
  }
  return best.cut;
}

/**
 * Returns a threshold for each sensitivity that can be reached, in whole percent. It lies halfway to the next lower score, or at the fitted
 * threshold if that is lower and in the same gap.
 */
function operatingPoints(rows: Histogram, cases: number, fitted: number): OperatingPoint[] {
  const sorted = rows.toSorted((a, b) => b.score - a.score);
  const points: OperatingPoint[] = [];
  let [flagged, found, reached] = [0, 0, 0];
  for (const [index, { score, isCase, rows: size }] of sorted.entries()) {
    flagged += size;
    if (isCase) found += size;
    const next = sorted[index + 1]?.score ?? score - 1;
    const hundredths = Math.floor((100 * found) / cases);
    if (next === score || hundredths === reached || hundredths < minTargetSensitivity) continue;
    reached = hundredths;
    const halfway = sigmoid((score + next) / 2);
    points.push({
      threshold: fitted > sigmoid(next) ? Math.min(halfway, fitted) : halfway,
      found,
      falseAlarms: flagged - found,
    });
  }
  return points;
}

/** Returns the true and false positives at each whole per cent and at the fitted threshold. */
function percentSteps(rows: Histogram, fitted: number): [number, number, number][] {
  const thresholds = new Set([...Array.from({ length: 99 }, (_, step) => (99 - step) / 100), fitted]);
  const probabilities = rows.map((row) => ({ ...row, score: sigmoid(row.score) }));
  return [...thresholds].map((threshold) => {
    const flagged = (areCases: boolean): number =>
      sumOver(probabilities, ({ score, isCase }) => Number(isCase === areCases && score >= threshold));
    return [threshold, flagged(true), flagged(false)];
  });
}

/** Returns true if the AUROC exceeds 0.5, that is, if positives outrank negatives more often than the reverse. */
function ranksAboveChance(rows: Histogram): boolean {
  const pairsWonBy = (areCases: boolean): number => {
    // The winning side comes first among equal scores, so that ties count for neither.
    const sorted = rows.toSorted(
      (a, b) => a.score - b.score || Number(b.isCase === areCases) - Number(a.isCase === areCases),
    );
    let [below, pairs] = [0, 0];
    for (const { isCase, rows: size } of sorted)
      if (isCase === areCases) pairs += size * below;
      else below += size;
    return pairs;
  };
  return pairsWonBy(true) > pairsWonBy(false);
}

/** Returns the same rows as scored for the other of two labels. */
const mirrored = (rows: Histogram): Histogram =>
  rows.map((bin) => ({ ...bin, score: -bin.score, isCase: !bin.isCase }));

/** @param calibrated The rows with the calibrated log-odds of `label`. */
function decisionRule(label: number, shift: number, threshold: number, calibrated: Histogram): Decision['finding'] {
  const cases = sumOver(calibrated, ({ isCase }) => Number(isCase));
  const points = operatingPoints(calibrated, cases, threshold);
  return { label, shift, threshold, fitted: threshold, cases, points, steps: percentSteps(calibrated, threshold) };
}

/**
 * Fits the calibration and the threshold of a binary task. Returns null if there are too few rows or positives.
 * @param scored The class that the histogram's scores and positives refer to.
 * @param positive The label to state the rule for, if a study fixes it. It changes neither the probabilities nor the predictions.
 */
export function fitHistogram(
  histogram: Histogram,
  scored: number,
  labels: readonly string[],
  positive?: number,
): Decision | null {
  const counts = labels.map((_, label) => sumOver(histogram, ({ isCase }) => Number(isCase === (label === scored))));
  const [label, heldOut] = [findingLabel(labels, counts), sumOf(counts)];
  if (heldOut < minRows || Math.min(...counts) < minCases) return null;
  const cases = at(counts, label);
  const rows = label === scored ? histogram : mirrored(histogram);
  const isRare = cases < rareBelow * heldOut;
  const temperature = (): number =>
    temperatureScale(
      rows.map(({ score }) => [0, score]),
      rows.map(({ isCase }) => Number(isCase)),
      rows.map((bin) => bin.rows),
    );
  const { scale, shift } = isRare ? plattScaling(rows, cases) : { scale: temperature(), shift: 0 };
  const calibrated = rows.map((bin) => ({ ...bin, score: scale * bin.score + shift }));
  // If the model ranks no better than chance, the best F1 comes from predicting every row as positive, so 0.5 is used instead.
  const threshold = isRare && ranksAboveChance(rows) ? sigmoid(bestCut(calibrated, cases)) : 0.5;
  const finding =
    positive === undefined || positive === label
      ? decisionRule(label, shift, threshold, calibrated)
      : decisionRule(positive, -shift, 1 - threshold, mirrored(calibrated));
  return { schema: 1, rows: heldOut, scale, finding };
}

/** Returns the rule of a binary task whose logits are taken as calibrated. The parameters are those of `fitHistogram`. */
export function fixedDecision(histogram: Histogram, scored: number, threshold: number, positive = scored): Decision {
  const finding =
    positive === scored
      ? decisionRule(scored, 0, threshold, histogram)
      : decisionRule(positive, 0, 1 - threshold, mirrored(histogram));
  return { schema: 1, rows: sumOver(histogram), scale: 1, finding };
}

/**
 * Fits the calibration and, for two classes, the threshold.
 * @param logits The logits of rows that the model was not trained on: validation rows, or out-of-fold logits.
 * @returns Null if there are too few rows or positives, if a logit is not finite, and for a generative model.
 */
export function fitDecision(
  logits: readonly ArrayLike<number>[],
  truth: readonly number[],
  labels: readonly string[],
  positive?: number,
): Decision | null {
  if (logits.length !== truth.length) throw new RangeError('there must be logits for each row');
  if (labels.length < 2 || truth.length < minRows) return null;
  if (logits.some((row) => !Array.from(row).every(Number.isFinite))) return null;
  if (labels.length > 2)
    return { schema: 1, rows: truth.length, scale: temperatureScale(logits, truth), finding: null };
  const rows = logits.map((row, index) => ({ score: at(row, 1) - at(row, 0), isCase: truth[index] === 1, rows: 1 }));
  return fitHistogram(rows, 1, labels, positive);
}
