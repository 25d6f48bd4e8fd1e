// Cuts matrices into the tiles that are multiplied in one call.

import type { RingMatrix } from './multiplier.ts';

export type Piece = { readonly from: number; readonly length: number };

/** Splits the range from 0 to `end` into pieces of at most `step`. */
export const pieces = (end: number, step: number): readonly Piece[] =>
  Array.from({ length: Math.ceil(end / step) }, (_, i) => ({ from: i * step, length: Math.min(step, end - i * step) }));

/** Returns a copy of some rows and columns of a matrix. */
export function tileOf({ values, outer }: RingMatrix, rows: Piece, columns: Piece): RingMatrix {
  const tile = new Int8Array(rows.length * columns.length);
  for (let row = 0; row < rows.length; row++) {
    const start = (rows.from + row) * outer + columns.from;
    tile.set(values.subarray(start, start + columns.length), row * columns.length);
  }
  return { values: tile, inner: rows.length, outer: columns.length };
}
