// Quantises real values to a few bits, nearly without bias, as in EDEN (Vargaftik et al., arXiv 2108.08842). Each block gets random signs and
// is rotated, which makes its values nearly normal, even beside an outlier. The encoded length depends only on the number of values.
// The encoding is a sequence of 32-bit words: the seed, the largest scale in float32, a byte for each block's scale, and the packed levels.

import { blockLength, rotateBlocks } from '../base/hadamard.ts';
import { packBits, packedLength, unpackBits } from '../base/packed-bits.ts';

/** The best spacing of uniform levels for a normal distribution, in standard deviations (Max, IRE Trans. Inf. Theory 6, 1960, table II). */
const spacings = { 3: 0.586, 5: 0.1881 } as const;
export type QuantisedBits = keyof typeof spacings;

/** A block's scale is stored as its distance below the largest one, in this many steps for each factor of two. */
const stepsPerOctave = 8;
const scaleBits = 8;
const zeroScale = 2 ** scaleBits - 1;
const headerWords = 2;

const blocksIn = (count: number): number => Math.ceil(count / blockLength);
const startOfLevels = (blocks: number): number => headerWords + packedLength(blocks, scaleBits);

/** Returns the number of words that `count` quantised values take. */
export function quantisedLength(count: number, bits: QuantisedBits): number {
  const blocks = blocksIn(count);
  return startOfLevels(blocks) + packedLength(blocks * blockLength, bits);
}

/** Flips pseudorandom signs in place, with the top bit of a linear congruential generator. A second call undoes the first. */
function flipSigns(values: Float32Array, seed: number): Float32Array {
  const words = new Int32Array(values.buffer);
  let state = Math.imul(seed, 0x9e_37_79_b1);
  for (let at = 0; at < words.length; at++) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    words[at] = (words[at] ?? 0) ^ (state & (1 << 31));
  }
  return values;
}

/** Writes the levels of one block, and returns the scale at which the error is orthogonal to the block. */
function roundBlock(values: Float32Array, levels: Uint32Array, start: number, bits: QuantisedBits): number {
  const half = 1 << (bits - 1);
  let squares = 0;
  for (let at = start; at < start + blockLength; at++) squares += (values[at] ?? 0) * (values[at] ?? 0);
  if (squares === 0) return 0;
  const factor = Math.sqrt(blockLength / squares) / spacings[bits];
  let product = 0;
  for (let at = start; at < start + blockLength; at++) {
    const value = values[at] ?? 0;
    const level = Math.min(2 * half - 1, Math.max(0, (value * factor + half) | 0));
    levels[at] = level;
    product += value * (level - half + 0.5);
  }
  return squares / product;
}

/** Values that are not all finite decode to values that are not all finite. @param seed Errors with different seeds average out. */
export function quantiseValues(values: Float32Array, bits: QuantisedBits, seed: number): Uint32Array {
  const blocks = blocksIn(values.length);
  const rotated = new Float32Array(blocks * blockLength);
  rotated.set(values);
  rotateBlocks(flipSigns(rotated, seed));
  const levels = new Uint32Array(rotated.length);
  const scales = new Float32Array(blocks).map((_, block) => roundBlock(rotated, levels, block * blockLength, bits));
  const largest = scales.reduce((max, scale) => Math.max(max, scale), 0);
  const distances = Uint32Array.from(scales, (scale) =>
    scale === 0 ? zeroScale : Math.min(zeroScale, Math.round(stepsPerOctave * Math.log2(largest / scale))),
  );
  const words = new Uint32Array(quantisedLength(values.length, bits));
  words[0] = seed;
  new Float32Array(words.buffer)[1] = largest;
  words.set(packBits(distances, scaleBits), headerWords);
  words.set(packBits(levels, bits), startOfLevels(blocks));
  return words;
}

export function dequantiseValues(words: Uint32Array, count: number, bits: QuantisedBits): Float32Array {
  const blocks = blocksIn(count);
  const [, largest = 0] = new Float32Array(words.buffer, words.byteOffset, headerWords);
  const distances = unpackBits(words.subarray(headerWords), blocks, scaleBits);
  const levels = unpackBits(words.subarray(startOfLevels(blocks)), blocks * blockLength, bits);
  const middle = 2 ** (bits - 1) - 0.5;
  // Each value replaces its level.
  const rotated = new Float32Array(levels.buffer);
  for (const [block, distance] of distances.entries()) {
    const scale = distance === zeroScale ? 0 : largest * 2 ** (-distance / stepsPerOctave);
    for (let at = block * blockLength; at < (block + 1) * blockLength; at++)
      rotated[at] = scale * ((levels[at] ?? 0) - middle);
  }
  flipSigns(rotateBlocks(rotated), words[0] ?? 0);
  return count === rotated.length ? rotated : rotated.slice(0, count);
}
