// Blends a description's score with the model that is fitted on the labels. The labels correct the score's slope, so that a misleading
// description stops counting, and the model's share grows with the number of examples of each label.

import { meanOf } from '../../../common/base/sums.ts';
import { affirmativeLabel } from '../../../common/schemas/results/decision.ts';
import type { LabelledText } from './label-model.ts';
import type { ReadText } from './text-reader.ts';

/** The model and the description count equally once a label has this many positives and at least as many negatives. */
const casesForHalf = 20;
/** The variance of the Gaussian prior on the slope, in log-odds for each unit of the description's score. */
const slopeVariance = 0.5;
const newtonSteps = 12;

/**
 * Returns the label that a description stands for: the only label, the one that means yes, or the only one whose name is in the
 * description. Otherwise it returns null.
 */
export function describedLabel(description: string, labels: readonly string[], isMultiLabel: boolean): number | null {
  if (labels.length === 1) return 0;
  const padded = (text: string): string =>
    ` ${text
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}]+/gu, ' ')
      .trim()} `;
  const named = labels.flatMap((label, index) => (padded(description).includes(padded(label)) ? [index] : []));
  return (isMultiLabel ? null : affirmativeLabel(labels)) ?? (named.length === 1 ? (named[0] ?? null) : null);
}

/** Fits the slope of a logistic regression on one score by Newton's method, with a Gaussian prior around 1. */
function fitSlope(scores: readonly number[], truth: readonly boolean[]): number {
  const mean = meanOf(scores);
  let [slope, bias] = [0, 0];
  for (let step = 0; step < newtonSteps; step++) {
    // The bias has a weak prior too, which keeps the Hessian invertible.
    let [bySlope, byBias] = [(slope - 1) / slopeVariance, bias / 100];
    let [slopeSlope, slopeBias, biasBias] = [1 / slopeVariance, 0, 1 / 100];
    for (const [row, raw] of scores.entries()) {
      const score = raw - mean;
      const probability = 1 / (1 + Math.exp(-slope * score - bias));
      const [error, weight] = [probability - (truth[row] === true ? 1 : 0), probability * (1 - probability)];
      [bySlope, byBias] = [bySlope + error * score, byBias + error];
      slopeSlope += weight * score * score;
      slopeBias += weight * score;
      biasBias += weight;
    }
    const determinant = slopeSlope * biasBias - slopeBias ** 2;
    slope -= (biasBias * bySlope - slopeBias * byBias) / determinant;
    bias -= (slopeSlope * byBias - slopeBias * bySlope) / determinant;
  }
  return slope;
}

/** Returns how well a text matches, given the log-odds of the model that is fitted on the labels, if there is one. */
export type Blend = (text: ReadText, odds: readonly number[] | null) => number;

/** @param label The label that the description stands for. If it is null, the description alone decides how well a text matches. */
export function fitBlend(
  score: (text: ReadText) => number,
  label: number | null,
  labelled: readonly LabelledText[],
): Blend {
  const truth = labelled.map(({ labels }) => label !== null && labels.includes(label));
  const positives = truth.filter(Boolean).length;
  const cases = Math.min(positives, truth.length - positives);
  if (label === null || cases === 0) return score;
  const slope = fitSlope(labelled.map(score), truth);
  const share = cases / (cases + casesForHalf);
  return (text, odds) => (odds === null ? score(text) : share * (odds[label] ?? 0) + (1 - share) * slope * score(text));
}
