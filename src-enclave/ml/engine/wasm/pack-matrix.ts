// Converts a frozen matrix from the form in which it was loaded to the packed words and scales of packed-matrix.ts.

import { roundUp } from '../../../common/base/round-up.ts';
import type { Int8Rows } from '../int8-rows.ts';
import { bitsOfSteps, type WeightGroups } from '../weight-groups.ts';
import { factorUnit, firstWordOf, offsetUnit, type PackedMatrix, type Packing } from './packed-matrix.ts';
import { maxTerms, panelColumns, stretchColumns, maxWeightNorm } from './sizes.ts';

export type FrozenMatrix = { readonly floats: Float32Array } | Int8Rows | WeightGroups;

/**
 * With integers up to this size, no row or column block has a norm above `maxWeightNorm`. A row's scale then follows from its group scales
 * alone.
 */
const largestInteger = Math.floor(maxWeightNorm / Math.sqrt(maxTerms)) - 1;

export function packingOf(matrix: FrozenMatrix): Packing {
  if ('floats' in matrix) return { bits: 16, groupLength: null };
  if ('grouping' in matrix) return { bits: bitsOfSteps(matrix.grouping), groupLength: matrix.grouping.length };
  return { bits: 8, groupLength: null };
}

/** Returns the unshared buffers of a matrix, which can be transferred to another thread. */
export function ownBuffersOf(matrix: FrozenMatrix): readonly ArrayBuffer[] {
  const arrays =
    'grouping' in matrix
      ? [matrix.steps, matrix.scales, matrix.minimums]
      : ['floats' in matrix ? matrix.floats : matrix.values];
  return arrays.flatMap(({ buffer }) => (buffer instanceof ArrayBuffer ? [buffer] : []));
}

/** Swaps the middle bytes of a word, so that each pair of consecutive values is split across the two halves. */
const paired = (word: number): number => (word & 0xff_00_00_ff) | ((word & 0xff_00) << 8) | ((word >> 8) & 0xff_00);

/** Writes the header word of each of a row's groups, and returns the row's scale. @throws RangeError if a scale is not finite. */
function groupWords({ grouping, scales, minimums }: WeightGroups, row: number, into: Int32Array): number {
  const { least, most } = grouping;
  const bits = bitsOfSteps(grouping);
  const first = row * into.length;
  let largest = 0;
  for (let group = first; group < first + into.length; group++) {
    const scale = scales[group] ?? 0;
    const minimum = minimums[group] ?? 0;
    largest = Math.max(largest, Math.abs(least * scale - minimum), Math.abs(most * scale - minimum));
  }
  if (!Number.isFinite(largest)) throw new RangeError(`row ${row} has a value that is not finite`);
  // Without this limit, the factor of a format with few quantisation levels would not fit in 16 bits.
  const wanted = Math.min(largestInteger, (32_767 * factorUnit(bits) * (most - least)) / 2);
  const perValue = largest > 0 ? wanted / largest : 0;
  const [perFactor, perOffset, zero] = [perValue / factorUnit(bits), perValue / offsetUnit, bits === 4 ? least : 0];
  for (let group = 0; group < into.length; group++) {
    const scale = scales[first + group] ?? 0;
    const offset = zero * scale - (minimums[first + group] ?? 0);
    into[group] = (Math.floor(scale * perFactor + 0.5) & 0xff_ff) | (Math.floor(offset * perOffset + 0.5) << 16);
  }
  return largest / wanted;
}

function packGroups(groups: WeightGroups, matrix: PackedMatrix, words: Int32Array, scales: Float32Array): void {
  const { length, least } = groups.grouping;
  const fours = new Int32Array(groups.steps.buffer, groups.steps.byteOffset, groups.steps.length / 4);
  const heads = new Int32Array(matrix.columns / length);
  const isNarrow = matrix.packing.bits === 4;
  // After flipping their sign bits, the smallest level can be subtracted from four bytes at once.
  const lowest = Math.imul(128 + least, 0x01_01_01_01);
  for (let row = 0, from = 0; row < matrix.rows; row++) {
    scales[row] = groupWords(groups, row, heads);
    for (let group = 0, to = firstWordOf(matrix, row); group < heads.length; group++) {
      words[to] = heads[group] ?? 0;
      to += panelColumns;
      for (const end = from + length / 4; from < end; to += panelColumns) {
        const four = fours[from++] ?? 0;
        words[to] = isNarrow
          ? paired(((four ^ 0x80_80_80_80) - lowest) | 0 | ((((fours[from++] ?? 0) ^ 0x80_80_80_80) - lowest) << 4))
          : paired(four);
      }
    }
  }
}

/**
 * Packs a matrix that is already quantised into `words` and `scales`.
 * @param words Must be zero-filled.
 * @throws RangeError if a value is not finite.
 */
export function packQuantised(
  frozen: Int8Rows | WeightGroups,
  matrix: PackedMatrix,
  words: Int32Array,
  scales: Float32Array,
): void {
  if ('grouping' in frozen) return packGroups(frozen, matrix, words, scales);
  const { rows, columns } = matrix;
  const bytes = new Int8Array(roundUp(columns, stretchColumns));
  const ofRow = new Int32Array(bytes.buffer);
  scales.set(frozen.scales);
  for (let row = 0; row < rows; row++) {
    bytes.set(frozen.values.subarray(row * columns, (row + 1) * columns));
    for (let word = 0, to = firstWordOf(matrix, row); word < ofRow.length; word++, to += panelColumns)
      words[to] = paired(ofRow[word] ?? 0);
  }
}
