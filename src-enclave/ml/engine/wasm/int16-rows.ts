// Quantises a frozen matrix to int16 with one scale per row. All rows are scaled to the same Euclidean norm: the largest that keeps the
// norm of every column block within `maxWeightNorm`, since the backward pass sums along columns.

import { blocksOf, maxWeightNorm } from './sizes.ts';

const largestInteger = 32_767;

/**
 * Writes one scale per row into `scales`, and returns a function that writes a row's integers.
 * @throws RangeError if a value is not finite.
 */
export function roundToInt16(matrix: Float32Array, scales: Float32Array): (row: number, integers: Int16Array) => void {
  const rows = scales.length;
  const columns = matrix.length / rows;
  const { terms } = blocksOf(rows);
  const lengths = new Float64Array(rows);
  const columnSquares = new Float64Array(columns);
  let longestSquare = 0;
  for (let row = 0; row < rows; row++) {
    const values = matrix.subarray(row * columns, (row + 1) * columns);
    const square = squareOf(values);
    if (!Number.isFinite(square)) throw new RangeError(`row ${row} has a value that is not finite`);
    lengths[row] = Math.sqrt(square);
    if (square > 0) addSquares(values, 1 / square, columnSquares);
    if ((row + 1) % terms > 0 && row + 1 < rows) continue;
    longestSquare = columnSquares.reduce((most, one) => Math.max(most, one), longestSquare);
    columnSquares.fill(0);
  }
  const wanted = Math.min(largestInteger, maxWeightNorm / Math.sqrt(longestSquare));
  for (const [row, length] of lengths.entries()) scales[row] = length / wanted;
  return (row, integers) => {
    const length = lengths[row] ?? 0;
    roundRow(matrix.subarray(row * columns, (row + 1) * columns), length > 0 ? wanted / length : 0, integers);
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

function roundRow(values: Float32Array, factor: number, integers: Int16Array): void {
  // Math.round has a branch that the CPU mispredicts half of the time.
  for (let i = 0; i < values.length; i++) integers[i] = Math.floor((values[i] ?? 0) * factor + 0.5);
}
