// Decodes GGML's blocks of 256 values: the K-quants and IQ4_XS. A block has one half-precision scale, and each of its groups of 16 or 32
// values has its own small integer scale (and minimum). Products stay below 24 bits, so they are exact.
// The layouts follow https://github.com/ggml-org/ggml/blob/master/src/ggml-common.h

import { halfAt } from '../../../common/base/half-floats.ts';
import type { WeightGroups } from '../../engine/weight-groups.ts';

/** The values that the 4-bit codes of IQ4_NL and IQ4_XS represent. */
export const IQ4_VALUES = Int8Array.of(-127, -104, -83, -65, -49, -35, -22, -10, 1, 13, 25, 38, 53, 69, 89, 113);

/**
 * Layout: 16 group scales (low nibbles) and minimums (high nibbles), 2-bit quants in 32-byte planes, the block's scale, the minimums'
 * scale.
 */
export function readQ2K(blocks: Uint8Array, at: number, { steps, scales, minimums }: WeightGroups, out: number): void {
  const scale = halfAt(blocks, at + 80);
  const minimum = halfAt(blocks, at + 82);
  for (let group = 0; group < 16; group += 1) {
    const both = blocks[at + group] ?? 0;
    scales[out / 16 + group] = scale * (both & 15);
    minimums[out / 16 + group] = minimum * (both >> 4);
    const from = at + 16 + planeOf(group);
    const shift = 2 * ((group >> 1) & 3);
    for (let i = 0; i < 16; i += 1) steps[out + 16 * group + i] = ((blocks[from + i] ?? 0) >> shift) & 3;
  }
}

/** Layout: high bits (a clear bit subtracts 4), 2-bit quants, 16 six-bit scales offset by 32, the block's scale. */
export function readQ3K(blocks: Uint8Array, at: number, { steps, scales }: WeightGroups, out: number): void {
  const scale = halfAt(blocks, at + 108);
  for (let group = 0; group < 16; group += 1) {
    const low = ((blocks[at + 96 + (group & 7)] ?? 0) >> (4 * (group >> 3))) & 15;
    const high = ((blocks[at + 104 + (group & 3)] ?? 0) >> (2 * (group >> 2))) & 3;
    scales[out / 16 + group] = scale * ((low | (high << 4)) - 32);
    const from = at + 32 + planeOf(group);
    const highFrom = at + 16 * (group & 1);
    const shift = 2 * ((group >> 1) & 3);
    const highShift = group >> 1;
    for (let i = 0; i < 16; i += 1) {
      const below = (((blocks[highFrom + i] ?? 0) >> highShift) & 1) === 0 ? 4 : 0;
      steps[out + 16 * group + i] = (((blocks[from + i] ?? 0) >> shift) & 3) - below;
    }
  }
}

/** Layout: the block's scale, the minimums' scale, 8 six-bit scales and minimums, nibbles in 32-byte planes. */
export function readQ4K(blocks: Uint8Array, at: number, { steps, scales, minimums }: WeightGroups, out: number): void {
  const scale = halfAt(blocks, at);
  const minimum = halfAt(blocks, at + 2);
  for (let group = 0; group < 8; group += 1) {
    scales[out / 32 + group] = scale * sixBitScale(blocks, at + 4, group);
    minimums[out / 32 + group] = minimum * sixBitMinimum(blocks, at + 4, group);
    const from = at + 16 + 32 * (group >> 1);
    const shift = 4 * (group & 1);
    for (let i = 0; i < 32; i += 1) steps[out + 32 * group + i] = ((blocks[from + i] ?? 0) >> shift) & 15;
  }
}

/** Layout: as Q4_K, but with the fifth bits before the nibbles (group g uses bit g of 32 bytes). */
export function readQ5K(blocks: Uint8Array, at: number, { steps, scales, minimums }: WeightGroups, out: number): void {
  const scale = halfAt(blocks, at);
  const minimum = halfAt(blocks, at + 2);
  for (let group = 0; group < 8; group += 1) {
    scales[out / 32 + group] = scale * sixBitScale(blocks, at + 4, group);
    minimums[out / 32 + group] = minimum * sixBitMinimum(blocks, at + 4, group);
    const from = at + 48 + 32 * (group >> 1);
    const shift = 4 * (group & 1);
    for (let i = 0; i < 32; i += 1) {
      const high = ((blocks[at + 16 + i] ?? 0) >> group) & 1;
      const quant = (((blocks[from + i] ?? 0) >> shift) & 15) | (high << 4);
      steps[out + 32 * group + i] = quant;
    }
  }
}

/** Layout: low nibbles in 64-byte planes, the two high bits in 32-byte planes, 16 signed scales, the block's scale. */
export function readQ6K(blocks: Uint8Array, at: number, { steps, scales }: WeightGroups, out: number): void {
  const scale = halfAt(blocks, at + 208);
  for (let group = 0; group < 16; group += 1) {
    scales[out / 16 + group] = scale * (((blocks[at + 192 + group] ?? 0) << 24) >> 24);
    const from = at + 64 * (group >> 3) + 16 * (group & 3);
    const shift = 4 * ((group >> 2) & 1);
    const highFrom = at + 128 + planeOf(group);
    const highShift = 2 * ((group >> 1) & 3);
    for (let i = 0; i < 16; i += 1) {
      const low = ((blocks[from + i] ?? 0) >> shift) & 15;
      const high = ((blocks[highFrom + i] ?? 0) >> highShift) & 3;
      steps[out + 16 * group + i] = (low | (high << 4)) - 32;
    }
  }
}

/** Layout: the block's scale, 8 six-bit scales offset by 32 (high bits in 2 bytes, low bits in 4), codes in 16-byte planes. */
export function readIq4Xs(blocks: Uint8Array, at: number, { steps, scales }: WeightGroups, out: number): void {
  const scale = halfAt(blocks, at);
  for (let group = 0; group < 8; group += 1) {
    const low = ((blocks[at + 4 + (group >> 1)] ?? 0) >> (4 * (group & 1))) & 15;
    const high = ((blocks[at + 2 + (group >> 2)] ?? 0) >> (2 * (group & 3))) & 3;
    scales[out / 32 + group] = scale * ((low | (high << 4)) - 32);
    for (let i = 0; i < 16; i += 1) {
      const pair = blocks[at + 8 + 16 * group + i] ?? 0;
      steps[out + 32 * group + i] = IQ4_VALUES[pair & 15] ?? 0;
      steps[out + 32 * group + 16 + i] = IQ4_VALUES[pair >> 4] ?? 0;
    }
  }
}

/** Returns the offset of a 16-value group's 2-bit fields. 128 values share 32 bytes, and each pair of groups uses two bits of them. */
function planeOf(group: number): number {
  return 32 * (group >> 3) + 16 * (group & 1);
}

// Twelve bytes hold 8 six-bit scales and 8 six-bit minimums. Those of groups 0 to 3 are stored whole. The others are stored as nibbles,
// with their two high bits in the top bits of the first four groups' bytes.
function sixBitScale(blocks: Uint8Array, at: number, group: number): number {
  const own = blocks[at + group] ?? 0;
  if (group < 4) return own & 63;
  return ((blocks[at + 4 + group] ?? 0) & 15) | (((blocks[at + group - 4] ?? 0) >> 6) << 4);
}

function sixBitMinimum(blocks: Uint8Array, at: number, group: number): number {
  const own = blocks[at + 4 + group] ?? 0;
  if (group < 4) return own & 63;
  return (own >> 4) | (((blocks[at + group] ?? 0) >> 6) << 4);
}
