// Encodes a hospital's gradient for one step as fixed-point 32-bit integers that add up modulo 2^32, and decodes their sum. The server has
// no influence on the scale.

import { clearLabel } from '../../common/schemas/dp/fixed-label.ts';

/**
 * Gradient values and the loss are clamped to ± this value. The hospitals' weights add up to about 1, and the sum has room for twice that.
 */
const maxAbsValue = 32;
const unitsInOne = 2 ** 25;

const signed = ({ buffer, byteOffset, length }: Uint32Array): Int32Array => new Int32Array(buffer, byteOffset, length);

type Mean = { readonly gradient: Float32Array; readonly loss: number };

/** Encodes the weighted gradient, followed by the weighted loss. @param weight This hospital's share of the step. */
export function fixedPointOfMean({ gradient, loss }: Mean, weight: number): Uint32Array {
  const scale = weight * unitsInOne;
  const wordOf = (value: number): number => Math.round(scale * Math.max(-maxAbsValue, Math.min(maxAbsValue, value)));
  const words = new Uint32Array(gradient.length + 1);
  for (let i = 0; i < gradient.length; i++) words[i] = wordOf(gradient[i] ?? 0);
  words[gradient.length] = wordOf(loss);
  return words;
}

function valuesOf(words: Uint32Array, unit: number): Float32Array {
  const integers = signed(words);
  const values = new Float32Array(words.length);
  for (let i = 0; i < values.length; i++) values[i] = unit * (integers[i] ?? 0);
  return values;
}

export function meanOfFixedPoint(sum: Uint32Array): Mean {
  const values = valuesOf(sum, 1 / unitsInOne);
  return { gradient: values.subarray(0, -1), loss: values.at(-1) ?? 0 };
}

/**
 * Returns the limit of a narrow value: 64 times the root mean square of a gradient with norm 1, to which the server clips the mean anyway.
 * Here too, the sum has room for twice the limit.
 */
const narrowLimit = ({ length }: ArrayLike<number>): number => 64 / Math.sqrt(length);

/** Encodes weighted values as integers that add up modulo 2^bits. */
export function narrowFixedPoint(values: Float32Array, weight: number, bits: number): Uint32Array {
  const limit = narrowLimit(values);
  const scale = (weight * 2 ** (bits - 2)) / limit;
  const words = new Uint32Array(values.length);
  for (let i = 0; i < words.length; i++)
    words[i] = Math.round(scale * Math.max(-limit, Math.min(limit, values[i] ?? 0)));
  return words;
}

export function valuesOfNarrowFixedPoint(sum: Uint32Array, bits: number): Float32Array {
  // The shift discards the carries, and moves the sign to the top bit.
  const shift = 32 - bits;
  const unit = narrowLimit(sum) / 2 ** 30;
  const values = new Float32Array(sum.length);
  for (let i = 0; i < values.length; i++) values[i] = unit * ((sum[i] ?? 0) << shift);
  return values;
}

/**
 * The fixed-point scale under DP-SGD. A value of the sum overflows at 32,768 clipping norms, which would spoil the step but reveal nothing.
 */
const unitsInClipNorm = 2 ** 16;
/** The true number of people is not disclosed, so the sum is divided by this constant. Adam is insensitive to the gradient's scale. */
const supposedPeople = 4096;

export type NoiseShare = {
  readonly clipNorm: number;
  readonly fixedLabel?: number | undefined;
  /** The noise multiplier of the sum over all hospitals. */
  readonly noiseMultiplier: number;
  /** The share of the variance that this hospital adds (`noiseShare`). */
  readonly share: number;
};

/**
 * Returns the standard deviation of this hospital's noise, in fixed-point units. Rounding can move two sums apart by less than one unit per
 * value, so it is included in the sensitivity (Kairouz, Liu and Steinke, arXiv 2102.06387). A hospital could subtract its own noise, so
 * `share` is set such that the others' noise alone reaches the full amount.
 */
function deviationOfShare({ noiseMultiplier, share }: NoiseShare, values: number): number {
  return (noiseMultiplier * (unitsInClipNorm + Math.sqrt(values))) / Math.sqrt(1 / share);
}

/**
 * Encodes a sum of clipped gradients and adds this hospital's share of the noise. The word for the loss stays 0.
 * Each share is a rounded Gaussian with a deviation of at least hundreds of units. Up to terms of order exp(−deviation²), the sum of n
 * shares is distributed as one Gaussian plus n − 1 uniform errors, rounded (Poisson summation). That is post-processing of the Gaussian
 * mechanism, so the Gaussian accountants remain valid.
 */
export function noisyFixedPoint(sum: Float32Array, share: NoiseShare, normal: () => number): Uint32Array {
  const scale = unitsInClipNorm / share.clipNorm;
  const deviation = deviationOfShare(share, sum.length);
  const words = new Uint32Array(sum.length + 1);
  for (let i = 0; i < sum.length; i++) words[i] = Math.round(scale * (sum[i] ?? 0)) + Math.round(deviation * normal());
  clearLabel(words.subarray(0, -1), share.fixedLabel);
  return words;
}

export function meanOfNoisyFixedPoint(sum: Uint32Array): Mean {
  return { gradient: valuesOf(sum.subarray(0, -1), 1 / (unitsInClipNorm * supposedPeople)), loss: 0 };
}
