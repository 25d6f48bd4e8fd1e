// How a frozen matrix lies in memory: in the bits that it came with, so that few rows are multiplied with it as it lies and many after
// a tile of it is widened to 16 bits. A row is a run of words. Sixteen rows make a panel, whose lines have the same word of each.
// Zeros fill the last panel, and each row up to whole stretches of 32 columns.
//
// A value is the row's scale times an integer. That is the step itself, or where there are groups step · factor + offset: each group
// begins with a word that has its factor in the lower half and its offset in the upper one, both as fixed-point numbers.

import { lineBytes, panelColumns, stretchColumns } from './sizes.ts';

export type Packing = {
  /** Of a step, which has a sign unless these are 4. */
  readonly bits: 4 | 8 | 16;
  /** Null for none. */
  readonly groupLength: 16 | 32 | null;
};

export type PackedMatrix = { readonly packing: Packing; readonly rows: number; readonly columns: number };
export type HeldMatrix = PackedMatrix & { readonly bank: number };

/**
 * Two steps that follow each other lie alike in the two halves of a word, so that one shift brings both to where a product needs them.
 * By bits of a step: how far up each pair of a word lies.
 */
export const pairShifts: Readonly<Record<Packing['bits'], readonly number[]>> = {
  4: [0, 8, 4, 12],
  8: [0, 8],
  16: [0],
};

/** What 1 stands for in a group's factor, by bits of a step, and in its offset. */
export const factorUnit = (bits: Packing['bits']): number => (bits === 4 ? 2 ** -5 : 2 ** -7);
export const offsetUnit = 2 ** -3;

export const stretchBytesOf = ({ bits, groupLength }: Packing): number =>
  lineBytes * ((stretchColumns * bits) / 32 + (groupLength === null ? 0 : stretchColumns / groupLength));
export const panelBytesOf = ({ packing, columns }: PackedMatrix): number =>
  Math.ceil(columns / stretchColumns) * stretchBytesOf(packing);
export const matrixBytesOf = (matrix: PackedMatrix): number =>
  Math.ceil(matrix.rows / panelColumns) * panelBytesOf(matrix);

/** The place of a row's first word among those of the matrix; the others follow a line apart. */
export const firstWordOf = (matrix: PackedMatrix, row: number): number =>
  (Math.floor(row / panelColumns) * panelBytesOf(matrix)) / 4 + (row % panelColumns);

/** Writes a row's integers from `start` on. @throws RangeError where the matrix has no such row. */
export function unpackRow(
  matrix: PackedMatrix,
  words: Int32Array,
  row: number,
  target: Float32Array,
  start: number,
): void {
  if (!(row >= 0 && row < matrix.rows)) throw new RangeError('no such row');
  const { bits, groupLength } = matrix.packing;
  const [shifts, end, mask] = [pairShifts[bits], start + matrix.columns, bits === 4 ? 15 : -1];
  let [at, factor, offset] = [firstWordOf(matrix, row), 1, 0];
  for (let to = start; to < end; at += panelColumns) {
    if (groupLength !== null && (to - start) % groupLength === 0) {
      const both = words[at] ?? 0;
      factor = ((both << 16) >> 16) * factorUnit(bits);
      offset = (both >> 16) * offsetUnit;
      at += panelColumns;
    }
    const word = words[at] ?? 0;
    for (let pair = 0; pair < shifts.length && to < end; pair++, to += 2) {
      const up = 16 - bits - (shifts[pair] ?? 0);
      target[to] = (((word << (16 + up)) >> (32 - bits)) & mask) * factor + offset;
      if (to + 1 < end) target[to + 1] = (((word << up) >> (32 - bits)) & mask) * factor + offset;
    }
  }
}
