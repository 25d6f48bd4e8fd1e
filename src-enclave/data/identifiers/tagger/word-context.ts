// Reads the context of a word for the tagger: the neighbouring words, in any case, and the punctuation in between. Neighbours are read on
// demand and returned as hashes, because most words of a text are never needed.

import { allUnits } from '../code-units.ts';

export type Neighbour = {
  /** The hash of the word in lower case. It is 0 at either end of the text, or if more than a few separators come first. */
  readonly hash: number;
  /** The strength of the strongest separator between the two words, as ranked by `strengths`. */
  readonly sign: number;
  readonly start: number;
  readonly end: number;
  readonly kind: number;
};

export const kinds = { none: 0, lower: 1, capital: 2, upper: 3, digits: 4 } as const;

/** The class of each UTF-16 code unit: 0 not part of a word, 1 a lower-case letter, 2 a capital, 3 a digit. */
const unitKinds = new Uint8Array(65_536);
const lowerUnits = Uint16Array.from({ length: 65_536 }, (_, unit) => unit);
for (const [pattern, kind] of [
  [/[\p{L}\p{M}]/gu, 1],
  [/\p{Lu}/gu, 2],
  [/\d/g, 3],
] as const)
  for (const { index } of allUnits.matchAll(pattern)) unitKinds[index] = kind;
for (const { 0: character, index } of allUnits.matchAll(/\p{Changes_When_Lowercased}/gu)) {
  const lower = character.toLowerCase();
  if (lower.length === 1) lowerUnits[index] = lower.charCodeAt(0);
}

const maxGap = 4;

/** How strongly each ASCII character separates words, from a space (the weakest) to a line break (the strongest). */
const strengths = new Uint8Array(128);
for (const [index, sign] of Array.from(' ,-/·&"\'«»();:.?!*#|\t\n').entries())
  strengths[sign.charCodeAt(0)] = index + 1;
const strengthOf = (unit: number): number => (unit < 128 ? (strengths[unit] ?? 1) : unit === 0xa0 ? 1 : 3);

const nothing: Neighbour = { hash: 0, sign: 31, start: -1, end: -1, kind: kinds.none };

export function hashUnits(text: string, start: number, end: number, seed = 0x811c9dc5): number {
  let hash = seed;
  for (let index = start; index < end; index++)
    hash = Math.imul(hash ^ (lowerUnits[text.charCodeAt(index)] ?? 0), 0x01000193);
  return hash;
}

function neighbour(text: string, start: number, end: number, sign: number): Neighbour {
  const first = unitKinds[text.charCodeAt(start)];
  if (first === 3) return { hash: 1 + Math.min(4, end - start), sign, start, end, kind: kinds.digits };
  const kind =
    first === 1
      ? kinds.lower
      : end - start > 1 && unitKinds[text.charCodeAt(end - 1)] === 2
        ? kinds.upper
        : kinds.capital;
  return { hash: hashUnits(text, start, end), sign, start, end, kind };
}

export function before(text: string, offset: number): Neighbour {
  let [index, sign] = [offset - 1, 0];
  while (index >= 0 && unitKinds[text.charCodeAt(index)] === 0) {
    sign = Math.max(sign, strengthOf(text.charCodeAt(index)));
    if (offset - index > maxGap) return { ...nothing, sign };
    index--;
  }
  if (index < 0) return { ...nothing, sign: 30 };
  const end = index + 1;
  const isNumber = unitKinds[text.charCodeAt(index)] === 3;
  while (index >= 0 && end - index < 40 && isPart(text, index, isNumber)) index--;
  return neighbour(text, index + 1, end, sign);
}

export function after(text: string, offset: number): Neighbour {
  let [index, sign] = [offset, 0];
  while (index < text.length && unitKinds[text.charCodeAt(index)] === 0) {
    sign = Math.max(sign, strengthOf(text.charCodeAt(index)));
    if (index - offset >= maxGap) return { ...nothing, sign };
    index++;
  }
  if (index >= text.length) return { ...nothing, sign: 30 };
  const start = index;
  const isNumber = unitKinds[text.charCodeAt(index)] === 3;
  while (index < text.length && index - start < 40 && isPart(text, index, isNumber)) index++;
  return neighbour(text, start, index, sign);
}

function isPart(text: string, index: number, isNumber: boolean): boolean {
  const kind = unitKinds[text.charCodeAt(index)] ?? 0;
  return isNumber ? kind === 3 : kind === 1 || kind === 2;
}
