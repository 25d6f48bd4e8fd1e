// Norm clipping where hospitals train step by step. Gradients of single batches differ widely, and a hospital with rare cases has
// larger ones for good reason: each is measured by what it sent over many steps, and beside the largest of the others, since
// up to a quarter of the hospitals may be hostile.

import type { NamedTensors } from '../base/named-tensors.ts';
import { hopeless } from '../protocol/wire/aggregation-rule.ts';
import { changeNorm, clipChange } from './norm-clipping.ts';

/** How much the newest gradient counts in the mean square of a hospital's norms. */
const newest = 0.1;

/** The mean square of a hospital's norms after one more gradient; null before the first. */
export function followSquare(meanSquare: number | null, gradient: NamedTensors): number {
  const square = changeNorm(null, gradient) ** 2;
  return meanSquare === null ? square : meanSquare + newest * (square - meanSquare);
}

/**
 * How many times as large a hospital's gradients are as the largest that are beyond doubt, from the mean squares of all. 0 where
 * fewer than three are known: nobody could say which of them is the usual one.
 */
export function timesUsual(own: number, meanSquares: readonly number[]): number {
  if (meanSquares.length < 3) return 0;
  const hostile = Math.max(1, Math.floor((meanSquares.length - 1) / 4));
  const usual = meanSquares.toSorted((left, right) => right - left)[hostile] ?? 0;
  return usual === 0 ? 0 : Math.sqrt(own / usual);
}

/** A gradient as it counts: smaller by the `times` that its hospital's are too large, or nothing where `suspicion` is hopeless. */
export function clipGradient(gradient: NamedTensors, times: number, clip: number, suspicion = times): NamedTensors {
  if (times <= clip) return gradient;
  const norm = changeNorm(null, gradient);
  return clipChange(null, gradient, suspicion > hopeless * clip ? 0 : (norm * clip) / times, norm);
}
