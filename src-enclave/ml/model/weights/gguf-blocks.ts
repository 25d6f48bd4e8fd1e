// Decodes GGML's block formats to quantised values, scales and minimums, and from those to float32, bit-identical to gguf-py. This file has
// the formats with 32 values per block; those with 256 (K-quants) are in gguf-super-blocks.ts.

import { halfAt } from '../../../common/base/half-floats.ts';
import {
  dequantiseGroups,
  emptyGroups,
  int4Grouping,
  type Grouping,
  type WeightGroups,
} from '../../engine/weight-groups.ts';
import { IQ4_VALUES, readIq4Xs, readQ2K, readQ3K, readQ4K, readQ5K, readQ6K } from './gguf-super-blocks.ts';
import { GGUF_TYPES } from './gguf-types.ts';

/** Views of the blocks and of the decoded values, with which four values are read and written at once. */
type Words = { readonly from: DataView; readonly to: DataView };

/** Decodes the block at byte offset `at` into `groups`, starting at value index `out`. */
type ReadBlock = (blocks: Uint8Array, at: number, groups: WeightGroups, out: number, words: Words) => void;

const signed = (bits: number, length: 16 | 32 = 32): Grouping => ({
  length,
  least: -(2 ** (bits - 1)),
  most: 2 ** (bits - 1) - 1,
  hasMinimums: false,
});
const fromMinimum = (bits: number, length: 16 | 32 = 32): Grouping => ({
  length,
  least: 0,
  most: 2 ** bits - 1,
  hasMinimums: true,
});

const FORMATS = {
  Q4_0: [int4Grouping, readQ40],
  Q4_1: [fromMinimum(4), readQ41],
  Q5_0: [signed(5), readQ50],
  Q5_1: [fromMinimum(5), readQ51],
  Q8_0: [signed(8), readQ80],
  Q2_K: [fromMinimum(2, 16), readQ2K],
  Q3_K: [signed(3, 16), readQ3K],
  Q4_K: [fromMinimum(4), readQ4K],
  Q5_K: [fromMinimum(5), readQ5K],
  Q6_K: [signed(6, 16), readQ6K],
  IQ4_NL: [signed(8), readIq4Nl],
  IQ4_XS: [signed(8), readIq4Xs],
} as const satisfies Readonly<Record<string, readonly [Grouping, ReadBlock]>>;

export type BlockFormat = keyof typeof FORMATS;

export function isBlockFormat(typeName: string): typeName is BlockFormat {
  return Object.hasOwn(FORMATS, typeName);
}

export const groupingOf = (format: BlockFormat): Grouping => FORMATS[format][0];

/**
 * Decodes a [rows, columns] matrix from the start of `blocks`.
 * @param targetRow Maps a row's index in the file to its index in the result.
 */
export function groupsOfBlocks(
  format: BlockFormat,
  blocks: Uint8Array,
  [rows = 1, columns = 0]: readonly number[],
  targetRow = (row: number): number => row,
): WeightGroups {
  const [grouping, read]: readonly [Grouping, ReadBlock] = FORMATS[format];
  const { blockLength = 1, blockBytes = 0 } = [...GGUF_TYPES.values()].find(({ name }) => name === format) ?? {};
  const groups = emptyGroups(grouping, rows * columns);
  const words = {
    from: new DataView(blocks.buffer, blocks.byteOffset, blocks.length),
    to: new DataView(groups.steps.buffer),
  };
  for (let row = 0, at = 0; row < rows; row++) {
    const start = targetRow(row) * columns;
    for (let out = start; out < start + columns; out += blockLength, at += blockBytes)
      read(blocks, at, groups, out, words);
  }
  return groups;
}

/** Dequantises the blocks at the start of `blocks` into `target`, whose length must be a whole number of blocks. */
export function dequantiseBlocks(format: BlockFormat, blocks: Uint8Array, target: Float32Array): void {
  dequantiseGroups(groupsOfBlocks(format, blocks, [1, target.length]), target);
}

/** The low nibbles are the first 16 values of a block, and the high nibbles are the last 16. */
function readNibbles({ from, to }: Words, at: number, out: number, least: number): void {
  // Adding 128 + least to each byte cannot carry into the next one, and flipping the sign bit then subtracts the 128.
  const added = Math.imul(128 + least, 0x01_01_01_01);
  for (let i = 0; i < 16; i += 4) {
    const pairs = from.getInt32(at + i, true);
    to.setInt32(out + i, ((pairs & 0x0f_0f_0f_0f) + added) ^ 0x80_80_80_80, true);
    to.setInt32(out + 16 + i, (((pairs >> 4) & 0x0f_0f_0f_0f) + added) ^ 0x80_80_80_80, true);
  }
}

/** The fifth bits of the 32 values are stored in one 32-bit word before the nibbles. */
function readFiveBits(words: Words, at: number, steps: Int8Array, out: number, least: number): void {
  readNibbles(words, at + 4, out, least);
  const fifths = words.from.getInt32(at, true);
  for (let i = 0; i < 32; i += 1) steps[out + i] = (steps[out + i] ?? 0) + (((fifths >> i) & 1) << 4);
}

function readQ40(blocks: Uint8Array, at: number, { scales }: WeightGroups, out: number, words: Words): void {
  scales[out / 32] = halfAt(blocks, at);
  readNibbles(words, at + 2, out, -8);
}

function readQ41(blocks: Uint8Array, at: number, { scales, minimums }: WeightGroups, out: number, words: Words): void {
  scales[out / 32] = halfAt(blocks, at);
  minimums[out / 32] = -halfAt(blocks, at + 2);
  readNibbles(words, at + 4, out, 0);
}

function readQ50(blocks: Uint8Array, at: number, { steps, scales }: WeightGroups, out: number, words: Words): void {
  scales[out / 32] = halfAt(blocks, at);
  readFiveBits(words, at + 2, steps, out, -16);
}

function readQ51(
  blocks: Uint8Array,
  at: number,
  { steps, scales, minimums }: WeightGroups,
  out: number,
  words: Words,
): void {
  scales[out / 32] = halfAt(blocks, at);
  minimums[out / 32] = -halfAt(blocks, at + 2);
  readFiveBits(words, at + 4, steps, out, 0);
}

function readQ80(blocks: Uint8Array, at: number, { scales }: WeightGroups, out: number, words: Words): void {
  scales[out / 32] = halfAt(blocks, at);
  for (let i = 0; i < 32; i += 4) words.to.setInt32(out + i, words.from.getInt32(at + 2 + i, true), true);
}

function readIq4Nl(blocks: Uint8Array, at: number, { steps, scales }: WeightGroups, out: number, words: Words): void {
  scales[out / 32] = halfAt(blocks, at);
  readNibbles(words, at + 2, out, 0);
  for (let i = out; i < out + 32; i += 1) steps[i] = IQ4_VALUES[steps[i] ?? 0] ?? 0;
}
