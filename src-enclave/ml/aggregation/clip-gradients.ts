// Norm clipping for synchronous training. Gradients of single batches vary widely, and a hospital with rare cases legitimately has larger
// ones. Each hospital is therefore judged by its norms over many steps, relative to the largest norm that can be trusted if up to a quarter
// of the hospitals are hostile.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { discardFactor } from '../../common/wire/aggregation-rule.ts';
import { changeNorm, clipChange } from './norm-clipping.ts';

/** The weight of the newest gradient in the moving average of a hospital's squared norms. */
const emaWeight = 0.1;

/** Returns the moving average of a hospital's squared gradient norms after one more gradient. `meanSquare` is null for the first one. */
export function updateMeanSquare(meanSquare: number | null, gradient: NamedTensors): number {
  const square = changeNorm(null, gradient) ** 2;
  return meanSquare === null ? square : meanSquare + emaWeight * (square - meanSquare);
}

/**
 * Returns the ratio of a hospital's gradient norm to the largest trusted norm, given the mean squared norms of all hospitals. Returns 0 if
 * fewer than three are known, because it is then impossible to tell which is typical.
 */
export function ratioToTypicalNorm(own: number, meanSquares: readonly number[]): number {
  if (meanSquares.length < 3) return 0;
  const hostile = Math.max(1, Math.floor((meanSquares.length - 1) / 4));
  const usual = meanSquares.toSorted((left, right) => right - left)[hostile] ?? 0;
  return usual === 0 ? 0 : Math.sqrt(own / usual);
}

/**
 * Multiplies a gradient by `clip / times` if `times`, the ratio of its hospital's norms to the typical norm, exceeds `clip`. If `suspicion`
 * also exceeds `discardFactor * clip`, it returns zeros instead.
 */
export function clipGradient(gradient: NamedTensors, times: number, clip: number, suspicion = times): NamedTensors {
  if (times <= clip) return gradient;
  const norm = changeNorm(null, gradient);
  return clipChange(null, gradient, suspicion > discardFactor * clip ? 0 : (norm * clip) / times, norm);
}
