// Quantises a frozen matrix to int16 with one scale per row. All rows are scaled to the same Euclidean norm: the largest that keeps the
// norm of every column block within `maxWeightNorm`, since the backward pass sums along columns.

import { blocksOf, maxWeightNorm } from './sizes.ts';

const largestInteger = 32_767;

/** A matrix that is ready for rounding. A row's integers are its floats times its factor, and its scale converts them back. */
export type ScaledFloats = {
  readonly floats: Float32Array;
  readonly factors: Float64Array;
  readonly scales: Float32Array;
};

/** Chooses the scale of each row. It is not finite if one of the row's values is not. */
export function scaleToInt16(matrix: Float32Array, rows: number): ScaledFloats {
  const columns = matrix.length / rows;
  const { terms } = blocksOf(rows);
  const lengths = new Float64Array(rows);
  const columnSquares = new Float64Array(columns);
  let longestSquare = 0;
  for (let row = 0; row < rows; row++) {
    const values = matrix.subarray(row * columns, (row + 1) * columns);
    const square = squareOf(values);
    lengths[row] = Math.sqrt(square);
    if (square > 0 && square < Infinity) addSquares(values, 1 / square, columnSquares);
    if ((row + 1) % terms > 0 && row + 1 < rows) continue;
    longestSquare = columnSquares.reduce((most, one) => Math.max(most, one), longestSquare);
    columnSquares.fill(0);
  }
  const wanted = Math.min(largestInteger, maxWeightNorm / Math.sqrt(longestSquare));
  return {
    floats: matrix,
    factors: lengths.map((length) => (length > 0 ? wanted / length : 0)),
    scales: new Float32Array(lengths.map((length) => length / wanted)),
  };
}

function squareOf(values: Float32Array): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) {
    const value = values[i] ?? 0;
    sum += value * value;
  }
  return sum;
}

function addSquares(values: Float32Array, factor: number, sums: Float64Array): void {
  for (let i = 0; i < values.length; i++) {
    const value = values[i] ?? 0;
    sums[i] = (sums[i] ?? 0) + value * value * factor;
  }
}

/** Writes a row's integers. @throws RangeError if one of its values is not finite. */
export function roundRow({ floats, factors, scales }: ScaledFloats, row: number, integers: Int16Array): void {
  if (!Number.isFinite(scales[row])) throw new RangeError(`row ${row} has a value that is not finite`);
  const columns = floats.length / scales.length;
  const values = floats.subarray(row * columns, (row + 1) * columns);
  const factor = factors[row] ?? 0;
  // Math.round has a branch that the CPU mispredicts half of the time.
  for (let i = 0; i < values.length; i++) integers[i] = Math.floor((values[i] ?? 0) * factor + 0.5);
}
