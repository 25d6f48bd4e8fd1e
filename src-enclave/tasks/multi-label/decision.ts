// Calibrates multi-label logits into probabilities and chooses a threshold for each label. It uses Platt scaling (Platt 1999), first over
// all labels and then per label, and sets thresholds at half of the achievable F1 (Lipton et al. 2014, arXiv 1402.1892). The functions are
// pure. Never fit the calibration on the training set or the test set.

import { sumOf } from '../../base/sums.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';
import { labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import type { Decision } from '../../protocol/results/decision.ts';
import { mixOf } from '../../training/linear/label-prior.ts';

type Two = readonly [number, number];
type Point = { readonly x: Two; readonly isCase: boolean };

const minRows = 10;
/** The precisions of the Gaussian priors. A label with few positives stays close to the calibration of all labels. */
const precisions = { ofAll: [0.5, 0.5], ofOne: [10, 4] } as const;
/** The weight of macro-F1 relative to micro-F1. It lowers the thresholds of rare labels at almost no cost to the common ones. */
const macroWeight = 0.25;

/** Returns a label's threshold. Without a fitted decision it is 0.5, applied to the plain sigmoid of the logit. */
export const thresholdOf = (decision: Decision | null, label: number): number =>
  decision?.labels?.[label]?.threshold ?? 0.5;

export function decide(logits: ArrayLike<number>, decision: Decision | null) {
  const probabilities = Float64Array.from(logits, (logit, label) => {
    const { scale = 1, shift = 0 } = decision?.labels?.[label] ?? {};
    return sigmoid(scale * logit + shift);
  });
  const labels = [...probabilities.keys()].filter(
    (label) => (probabilities[label] ?? 0) >= thresholdOf(decision, label),
  );
  return { probabilities, labels };
}

/** Fits a logistic regression on two features by Newton's method, regularised towards the weights 1 and 0. */
function logisticWeights(points: readonly Point[], [ofFirst, ofSecond]: Two): Two {
  let [a, b] = [1, 0];
  for (let step = 0, moved = Infinity; step < 100 && moved > 1e-6; step++) {
    let [slopeA, slopeB, aa, ab, bb] = [ofFirst * (a - 1), ofSecond * b, ofFirst, 0, ofSecond];
    for (const {
      x: [first, second],
      isCase,
    } of points) {
      const probability = sigmoid(a * first + b * second);
      const [error, curve] = [probability - Number(isCase), probability * (1 - probability)];
      slopeA += error * first;
      slopeB += error * second;
      aa += curve * first * first;
      ab += curve * first * second;
      bb += curve * second * second;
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
 * @param probabilities Indexed by label, then by row.
 */
function thresholdsOf(probabilities: readonly (readonly number[])[]): readonly number[] {
  let thresholds = probabilities.map(() => 0.5);
  for (let step = 0; step < 8; step++) {
    const expected = probabilities.map((own, label) => {
      const given = own.filter((probability) => probability >= (thresholds[label] ?? 0));
      return { right: sumOf(given), both: given.length + sumOf(own) + 1e-9 };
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

/** Fits the calibration and the thresholds. Returns null if there are too few rows or a logit is not finite. */
export function fitDecision(logits: readonly ArrayLike<number>[], texts: readonly Targeted[]): Decision | null {
  if (texts.length < minRows || logits.some((row) => !Array.from(row).every(Number.isFinite))) return null;
  const truth = texts.map((text) => new Set(labelsOf(text)));
  const points = Array.from(mixOf(texts, logits[0]?.length ?? 0).prior, (prior, label) =>
    logits.map((row, at): Point => ({ x: [row[label] ?? 0, prior], isCase: truth[at]?.has(label) === true })),
  );
  const [ofLogit, ofPrior] = logisticWeights(points.flat(), precisions.ofAll);
  const calibrated = points.map((own) => {
    const scores = own.map(({ x, isCase }): Point => ({ x: [ofLogit * x[0] + ofPrior * x[1], 1], isCase }));
    const [times, plus] = logisticWeights(scores, precisions.ofOne);
    const probabilities = scores.map(({ x }) => sigmoid(times * x[0] + plus));
    return { scale: times * ofLogit, shift: times * ofPrior * (own[0]?.x[1] ?? 0) + plus, probabilities };
  });
  const thresholds = thresholdsOf(calibrated.map(({ probabilities }) => probabilities));
  const labels = calibrated.map(({ scale, shift }, label) => ({ scale, shift, threshold: thresholds[label] ?? 0.5 }));
  return { schema: 1, rows: texts.length, scale: 1, finding: null, labels };
}
