// The memory layout of a frozen matrix. A quantised matrix keeps its bit width: products with few rows read it directly, and those with
// many first expand a tile to 16 bits. A row is a sequence of 32-bit words. Sixteen rows form a panel, and each line of a panel holds the
// same word of all sixteen. The last panel is padded with zeros, as is each row, up to a whole number of 32-column stretches.
//
// A weight is the row's scale times an integer. That integer is the stored quantised value (a "step") or, with groups, step · factor +
// offset. Each group starts with a word that has the factor in its low half and the offset in its high half, both in fixed point.
//
// Matrices stay quantised because a large model fits in memory only that way, and the time to generate a token depends on the bytes read.

import { lineBytes, panelColumns, stretchColumns } from './sizes.ts';

export type Packing = {
  /** The bits per quantised value. 4-bit values are unsigned, and the others are signed. */
  readonly bits: 4 | 8 | 16;
  /** The number of values per group, or null if the matrix has no groups. */
  readonly groupLength: 16 | 32 | null;
};

export type PackedMatrix = { readonly packing: Packing; readonly rows: number; readonly columns: number };
export type BankedMatrix = PackedMatrix & { readonly bank: number };

/**
 * The bit position of each pair of values within a word, by bit width. Two consecutive values have the same position in the two halves of
 * the word, so one shift aligns both for a product.
 */
export const pairShifts: Readonly<Record<Packing['bits'], readonly number[]>> = {
  4: [0, 8, 4, 12],
  8: [0, 8],
  16: [0],
};

/** The fixed-point units of a group's factor (by bit width) and of its offset. */
export const factorUnit = (bits: Packing['bits']): number => (bits === 4 ? 2 ** -5 : 2 ** -7);
export const offsetUnit = 2 ** -3;

export const stretchBytesOf = ({ bits, groupLength }: Packing): number =>
  lineBytes * ((stretchColumns * bits) / 32 + (groupLength === null ? 0 : stretchColumns / groupLength));
export const panelBytesOf = ({ packing, columns }: PackedMatrix): number =>
  Math.ceil(columns / stretchColumns) * stretchBytesOf(packing);
export const matrixBytesOf = (matrix: PackedMatrix): number =>
  Math.ceil(matrix.rows / panelColumns) * panelBytesOf(matrix);

/** Returns the index of a row's first word in the matrix. Its other words follow one line apart. */
export const firstWordOf = (matrix: PackedMatrix, row: number): number =>
  (Math.floor(row / panelColumns) * panelBytesOf(matrix)) / 4 + (row % panelColumns);

/** Writes a row's unscaled values into `target`, from index `start`. @throws RangeError if the row does not exist. */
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
