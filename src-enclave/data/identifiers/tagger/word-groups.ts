// Clusters of words with similar meanings across English, German, French and Spanish: "daughter" shares a group with "Tochter", "fille" and
// "hija". The table stores only hashes, not the words themselves.

import { readFileSync } from 'node:fs';

import { assetPath } from '../../../common/base/assets.ts';
import { hashUnits } from './word-context.ts';

export const groupCount = 384;

const slots = 1 << 15;
/** Each slot holds the upper 16 bits of the word's hash and its group number, counted from 1. */
const unitsPerSlot = 2;

/**
 * Builds the hash table.
 * @param words Lower-case words with their groups. There must be fewer words than slots.
 */
export function packGroups(words: readonly (readonly [string, number])[]): Uint8Array {
  const table = new Uint16Array(slots * unitsPerSlot);
  for (const [word, group] of words) {
    const hash = hashUnits(word, 0, word.length);
    let slot = hash & (slots - 1);
    while (table[slot * unitsPerSlot + 1] !== 0) slot = (slot + 1) & (slots - 1);
    table[slot * unitsPerSlot] = hash >>> 16;
    table[slot * unitsPerSlot + 1] = group + 1;
  }
  return new Uint8Array(table.buffer);
}

let shipped: Uint16Array | null = null;

/** Returns the group for the hash of a lower-case word, or 0 if the word is in no group. */
export function groupOf(hash: number): number {
  const table = (shipped ??= readTable());
  let slot = hash & (slots - 1);
  for (;;) {
    const group = table[slot * unitsPerSlot + 1] ?? 0;
    if (group === 0 || table[slot * unitsPerSlot] === hash >>> 16) return group;
    slot = (slot + 1) & (slots - 1);
  }
}

function readTable(): Uint16Array {
  const bytes = readFileSync(assetPath('identifiers', 'groups.bin'));
  return new Uint16Array(bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength));
}
