// Quantises a frozen matrix to int16 with one scale per row. All rows are scaled to the same Euclidean norm: the largest that keeps the
// norm of every column block within `maxWeightNorm`, since the backward pass sums along columns.

import { roundUp } from '../../../common/base/round-up.ts';
import { copyBytes } from '../bulk-memory.ts';
import type { Assemble } from './kernels/compile.ts';
import { roundingKernelsText, type RoundingKernels } from './kernels/rounding-kernels.ts';
import { firstWordOf, panelBytesOf, type PackedMatrix } from './packed-matrix.ts';
import { blocksOf, maxWeightNorm, pageBytes, panelColumns, stretchColumns } from './sizes.ts';

const largestInteger = 32_767;

export class Int16Packer {
  readonly #kernels: RoundingKernels;

  constructor(assemble: Assemble) {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- The text declares these exports.
    this.#kernels = new WebAssembly.Instance(assemble('rounding', roundingKernelsText)).exports as RoundingKernels;
  }

  /** Returns zeroed arrays in the kernels' memory, for one row at address 0, a sum for each column, and one panel. */
  #scratchFor(matrix: PackedMatrix) {
    const { memory } = this.#kernels;
    const width = roundUp(matrix.columns, stretchColumns);
    const bytes = 12 * width + panelBytesOf(matrix);
    if (bytes > memory.buffer.byteLength) memory.grow(Math.ceil((bytes - memory.buffer.byteLength) / pageBytes));
    new Uint8Array(memory.buffer, 0, bytes).fill(0);
    return {
      values: new Float32Array(memory.buffer, 0, width),
      sums: new Float64Array(memory.buffer, 4 * width, width),
      panel: new Int32Array(memory.buffer, 12 * width, panelBytesOf(matrix) / 4),
    };
  }

  /** Returns the norm of each row, and the norm that all rows get as integers. */
  #norms(floats: Float32Array, matrix: PackedMatrix) {
    const { rows, columns } = matrix;
    const { values, sums } = this.#scratchFor(matrix);
    const { terms } = blocksOf(rows);
    const norms = new Float64Array(rows);
    let longestSquare = 0;
    for (let row = 0; row < rows; row++) {
      copyBytes(floats.subarray(row * columns, (row + 1) * columns), values);
      const square = this.#kernels.sumSquares(0, values.byteLength);
      if (!Number.isFinite(square)) throw new RangeError(`row ${row} has a value that is not finite`);
      norms[row] = Math.sqrt(square);
      if (square > 0) this.#kernels.addSquares(0, values.byteLength, sums.byteOffset, 1 / square);
      if ((row + 1) % terms > 0 && row + 1 < rows) continue;
      longestSquare = sums.reduce((most, one) => Math.max(most, one), longestSquare);
      sums.fill(0);
    }
    return { norms, wanted: Math.min(largestInteger, maxWeightNorm / Math.sqrt(longestSquare)) };
  }

  /** Packs a matrix into `words` and `scales`. @throws RangeError if a value is not finite. */
  pack(floats: Float32Array, matrix: PackedMatrix, words: Int32Array, scales: Float32Array): void {
    const { rows, columns } = matrix;
    const { norms, wanted } = this.#norms(floats, matrix);
    const { values, panel } = this.#scratchFor(matrix);
    scales.set(norms.map((norm) => norm / wanted));
    for (let top = 0; top < rows; top += panelColumns) {
      for (let row = top; row < top + panelColumns; row++) {
        // A row beyond the last has no norm, so its factor of zero pads the panel.
        const norm = norms[row] ?? 0;
        copyBytes(floats.subarray(row * columns, (row + 1) * columns), values);
        this.#kernels.round(0, values.byteLength, panel.byteOffset + 4 * (row - top), norm > 0 ? wanted / norm : 0);
      }
      copyBytes(panel, words.subarray(firstWordOf(matrix, top)));
    }
  }
}
