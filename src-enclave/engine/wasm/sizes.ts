// Sizes that plans and kernels agree on. Products work on words of 32 bits: a float32, or two int16 that follow each other in a sum.

import { roundUp } from '../../base/round-up.ts';

export type Element = 'float32' | 'int16' | 'int8' | 'uint8';
export const elementBytes: Readonly<Record<Element, number>> = { float32: 4, int16: 2, int8: 1, uint8: 1 };

/** Words that kernels compute with at once. */
export const lanes = 8;
export const vectorBytes = 4 * lanes;
/** A product's right side is copied into panels: for each word of the sum, that of so many columns. */
export const panelColumns = 2 * lanes;
export const lineBytes = 4 * panelColumns;
/** Memory begins with a line of zeros, for products to which nothing is added. */
export const zerosAddress = 0;

/**
 * Euclidean lengths of what is multiplied in integers: of a block of an activation's row, and at most of a block of a matrix's row or
 * column. Rounding adds 14 at most to each. So every activation fits 16 bits and, by Cauchy–Schwarz, every sum 32.
 */
export const activationLength = 32_700;
export const weightLength = 65_400;
export const mostTerms = 768;
/** Columns of a frozen matrix that are unpacked at once: whole groups, whatever their length. */
export const stretchColumns = 32;

export type Blocks = {
  readonly count: number;
  /** Of each; the last is filled with zeros. */
  readonly terms: number;
  /** Of a rounded block: its integers, then the length of their step as a float32. */
  readonly bytes: number;
};

/** How a sum of so many integer products is cut. */
export function blocksOf(depth: number): Blocks {
  const terms = roundUp(depth / Math.ceil(depth / mostTerms), stretchColumns);
  return { count: Math.ceil(depth / terms), terms, bytes: 2 * terms + vectorBytes };
}

/** Of a tile of attention scores. They are the same for all shapes, since the bits of a result depend on them. */
export const [tileQueries, tileKeys] = [64, 64];

/** Random bytes of one task: so few that the C library has memory for them at hand. */
export const drawsTogether = 65_536;
