// The sizes that plans and kernels share. Products operate on 32-bit words, each holding one float32 or two consecutive int16 terms of a
// sum.

import { roundUp } from '../../../common/base/round-up.ts';

export type Element = 'float32' | 'int16' | 'int8' | 'uint8';
export const elementBytes: Readonly<Record<Element, number>> = { float32: 4, int16: 2, int8: 1, uint8: 1 };

/** The number of words that a kernel processes at once. */
export const lanes = 8;
export const vectorBytes = 4 * lanes;
/** A product's right operand is copied into panels of this many columns. A panel has one line for each word along the summed axis. */
export const panelColumns = 2 * lanes;
export const lineBytes = 4 * panelColumns;
/** WebAssembly's memory grows in pages of this size. */
export const pageBytes = 65_536;
/** Memory starts with a line of zeros, which serves as the addend for products that have none. */
export const zerosAddress = 0;

/**
 * The Euclidean norms of integer operands: `activationNorm` for a block of an activation row, and at most `maxWeightNorm` for a block of a
 * matrix row or column. Rounding adds at most 14 to each. Every activation therefore fits in 16 bits and, by Cauchy–Schwarz, every sum in
 * 32 bits.
 */
export const activationNorm = 32_700;
export const maxWeightNorm = 65_400;
export const maxTerms = 768;
/** The number of a frozen matrix's columns that are unpacked at once (a "stretch"). It is a multiple of every group length. */
export const stretchColumns = 32;

export type Blocks = {
  readonly count: number;
  /** The number of terms per block. The last block is padded with zeros. */
  readonly terms: number;
  /** The size of a quantised block, which holds its integers followed by their scale as a float32. */
  readonly bytes: number;
};

/** Splits a sum of `depth` integer products into blocks. */
export function blocksOf(depth: number): Blocks {
  const terms = roundUp(depth / Math.ceil(depth / maxTerms), stretchColumns);
  return { count: Math.ceil(depth / terms), terms, bytes: 2 * terms + vectorBytes };
}

/** The dimensions of a tile of attention scores. They are the same for all shapes, because they affect the rounding of results. */
export const [tileQueries, tileKeys] = [64, 64];

/** The number of random bytes per task. It is small enough for the C allocator to serve from memory that it already holds. */
export const drawsTogether = 65_536;
