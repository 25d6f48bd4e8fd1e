// From logits to a probability for each label, and from where on it is given: Platt scaling (Platt 1999) for all labels together and
// then for each, and thresholds at half of the F1 that can be reached (Lipton et al. 2014, arXiv 1402.1892). Pure. Never fit it on
// rows that the model was trained on, nor on the test rows.

import { sumOf } from '../../base/sums.ts';
import { sigmoid } from '../../model/objectives/label-set.ts';
import { labelsOf, type Targeted } from '../../model/objectives/objective.ts';
import type { Decision } from '../../protocol/results/decision.ts';
import { mixOf } from '../../training/linear/label-prior.ts';

type Two = readonly [number, number];
type Point = { readonly x: Two; readonly isCase: boolean };

const fewestRows = 10;
/** Of normal priors: a label with few cases keeps the calibration of all. */
const precisions = { ofAll: [0.5, 0.5], ofOne: [10, 4] } as const;
/** What macro-F1 counts for beside micro-F1: rare labels are given sooner, at next to no cost for the common ones. */
const macroWeight = 0.25;

/** Without a decision: the sigmoid of each logit, and a half. */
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

/** Logistic regression on two features by Newton's method, drawn toward the weights 1 and 0. */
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
    // Far from the least loss, whole steps overshoot.
    const share = Math.min(1, 1 / ((1 + step / 4) * moved));
    [a, b] = [a - share * byA, b - share * byB];
  }
  return [a, b];
}

/**
 * A label is worth giving where its probability is above half of the F1 that it counts toward. The F1 is the one that the
 * probabilities themselves expect, so a label with three cases gets no threshold that fits just those.
 * @param probabilities Of each label, by row.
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
      // No lower than a quarter of micro-F1: a label that is never found would else be given to all.
      return Math.max(micro / 4, 0.01, (micro + (weight * 2 * one.right) / one.both) / (2 * (1 + weight)));
    });
  }
  return thresholds;
}

/** Null where the rows are too few to fit anything on. */
export function fitDecision(logits: readonly ArrayLike<number>[], texts: readonly Targeted[]): Decision | null {
  if (texts.length < fewestRows || logits.some((row) => !Array.from(row).every(Number.isFinite))) return null;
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
