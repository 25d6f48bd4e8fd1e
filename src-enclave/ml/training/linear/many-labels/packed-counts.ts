// The layout in which terms are counted for a few labels at a time. A count cannot exceed its label's rows, so several counts share a
// 32-bit word, and adding the words of all sites adds each count without a carry into the next.

import { folds } from '../sums.ts';

/** The maximum number of 32-bit words in one sum of counts. */
export const maxBlockWords = 2 ** 22;

/** Returns the number of bits that hold any count up to `rows`. */
export const bitsFor = (rows: number): number => Math.max(1, 32 - Math.clz32(rows));

/**
 * One label's counts have the shape [layers, terms + 1, fold], and the last term is in every row. The first layer counts rows. A second
 * one counts people, and is needed only if somebody has several rows.
 */
export const countsOfLabel = (terms: number, layers: number): number => layers * (terms + 1) * folds;

export const packedLength = (counts: number, bits: number): number => Math.ceil(counts / Math.floor(32 / bits));

export function pack(counts: Int32Array, bits: number): Int32Array {
  const words = new Int32Array(packedLength(counts.length, bits));
  for (let word = 0, at = 0; word < words.length; word++)
    for (let shift = 0; shift + bits <= 32 && at < counts.length; shift += bits)
      words[word] = (words[word] ?? 0) + ((counts[at++] ?? 0) << shift);
  return words;
}

export function unpack(words: Int32Array, bits: number, length: number): Int32Array {
  const [counts, mask] = [new Int32Array(length), 2 ** bits - 1];
  for (let word = 0, at = 0; word < words.length; word++)
    for (let shift = 0; shift + bits <= 32 && at < length; shift += bits)
      counts[at++] = ((words[word] ?? 0) >>> shift) & mask;
  return counts;
}
