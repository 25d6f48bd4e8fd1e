// A hospital's part of a step as 32-bit integers that add up modulo 2^32, and what their sum means. No scale comes from the server.

/** No value of a gradient, and no loss, counts for more. Weights add up to about 1, and a sum has room for twice as much. */
const largest = 32;
const unitsInOne = 2 ** 25;

const signed = ({ buffer, byteOffset, length }: Uint32Array): Int32Array => new Int32Array(buffer, byteOffset, length);

type Mean = { readonly gradient: Float32Array; readonly loss: number };

/** The loss comes last. @param weight This hospital's share of the step. */
export function wordsOfMean({ gradient, loss }: Mean, weight: number): Uint32Array {
  const scale = weight * unitsInOne;
  const wordOf = (value: number): number => Math.round(scale * Math.max(-largest, Math.min(largest, value)));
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

export function meanOfWords(sum: Uint32Array): Mean {
  const values = valuesOf(sum, 1 / unitsInOne);
  return { gradient: values.subarray(0, -1), loss: values.at(-1) ?? 0 };
}

/** A sum wraps around at 32,768 clipping norms in one value, which would spoil a step and reveal nothing. */
const unitsInClipNorm = 2 ** 16;
/** Adam goes by direction. Nobody is told how many people there are: the mean is taken as if of so many. */
const supposedPeople = 4096;

export type NoiseShare = {
  readonly clipNorm: number;
  /** Of the sum. */
  readonly noiseMultiplier: number;
  /** The share of the variance that this hospital adds (`noiseShare`). */
  readonly share: number;
};

/**
 * In units. Rounding moves two sums apart by less than one unit in each value, so it is part of the sensitivity (Kairouz, Liu and Steinke,
 * arXiv 2102.06387). Each hospital knows its own share: those of the others make the whole noise.
 */
function deviationOfShare({ noiseMultiplier, share }: NoiseShare, values: number): number {
  return (noiseMultiplier * (unitsInClipNorm + Math.sqrt(values))) / Math.sqrt(1 / share);
}

/**
 * A sum of clipped gradients with this hospital's share of the noise; the place of the loss stays 0. Shares are Gaussians of hundreds of
 * units or more, rounded: the sum of n of them is distributed as one Gaussian plus n − 1 uniform errors, rounded, but for terms of the order
 * exp(−deviation²) (Poisson summation). That is post-processing of the Gaussian mechanism, so its accountants hold.
 */
export function noisyWords(sum: Float32Array, share: NoiseShare, normal: () => number): Uint32Array {
  const scale = unitsInClipNorm / share.clipNorm;
  const deviation = deviationOfShare(share, sum.length);
  const words = new Uint32Array(sum.length + 1);
  for (let i = 0; i < sum.length; i++) words[i] = Math.round(scale * (sum[i] ?? 0)) + Math.round(deviation * normal());
  return words;
}

export function meanOfNoisyWords(sum: Uint32Array): Mean {
  return { gradient: valuesOf(sum.subarray(0, -1), 1 / (unitsInClipNorm * supposedPeople)), loss: 0 };
}
