// The tagger's features for a capitalised word: those of the word itself (its letters, shape and word lists) and those of its context (the
// surrounding words and punctuation, and the previous word's tag). Each feature is hashed to an index in the weight table. Training and
// inference share this file, so that they use identical features.

import type { Word } from '../subject.ts';
import { termNouns } from '../gazetteer/medical-words.ts';
import { after, before, hashUnits, kinds, type Neighbour } from './word-context.ts';
import { isSpelledBit } from './lexicon.ts';
import { groupOf } from './word-groups.ts';

export const tableSize = 1 << 18;

export type Tag = 0 | 1 | 2;
export const [noTag, nameTag, placeTag] = [0, 1, 2] as const;

const step = (hash: number, value: number): number => {
  const mixed = Math.imul(hash ^ value, 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
};
const placeOf = (hash: number): number => (hash ^ (hash >>> 16)) & (tableSize - 1);

const seed = (kind: number): number => Math.imul(kind + 1, 0x9e3779b1);

/** The text's language: 1 English, 2 German, 3 French, 4 Spanish, or 0 if unknown. */
export type LanguageNumber = 0 | 1 | 2 | 3 | 4;

export function shapeOf(word: Word): number {
  if (word.isInitial) return 1;
  if (word.isUpper) return word.text.length < 5 ? 2 : 3;
  const hasJoint = /[-'’]/.test(word.text);
  if (/\p{Ll}\p{Lu}/u.test(word.text)) return hasJoint ? 4 : 5;
  return hasJoint ? 6 : 7;
}

/**
 * A bit mask of the word lists whose memberships are combined into one feature. It excludes the spelling dictionary, which is only a
 * separate feature.
 */
const together = isSpelledBit - 1;

/** Returns the context-free features of a word, which are the same at every occurrence in a given language. */
export function wordFeatures(word: Word, all: number, language: LanguageNumber): readonly number[] {
  const listed = all & together;
  const shape = shapeOf(word);
  const features = [
    step(seed(0), language),
    step(step(seed(1), shape), language),
    step(step(seed(2), listed), language),
    step(step(step(seed(3), listed), shape), language),
  ];
  for (let bit = 1; bit <= 1024; bit <<= 1) if ((all & bit) !== 0) features.push(step(step(seed(4), bit), language));
  const group = groupOf(hashUnits(word.key, 0, word.key.length));
  features.push(step(seed(50), group), step(step(seed(51), group), language), step(step(seed(52), group), shape));
  const letters = `^${word.key}$`;
  const end = letters.length;
  let whole = seed(5);
  for (let index = 0; index < end; index++) whole = step(whole, letters.charCodeAt(index));
  features.push(whole);
  for (const length of [3, 4])
    for (let start = 0; start + length <= end; start++) {
      let hash = seed(5 + length);
      for (let index = start; index < start + length; index++) hash = step(hash, letters.charCodeAt(index));
      features.push(hash);
    }
  for (const length of [3, 4, 5])
    if (end > length) {
      let hash = seed(9 + length);
      for (let index = end - length; index < end; index++) hash = step(hash, letters.charCodeAt(index));
      features.push(step(hash, language));
    }
  return features.map(placeOf);
}

/** A neighbouring capitalised word. */
export type Beside = { readonly listed: number; readonly shape: number; readonly tag: Tag };

/** The hashes of nouns that mark a nearby name as a medical term: "Wilson disease", "maladie de Crohn". */
const terms = new Set([...termNouns].map((word) => hashUnits(word, 0, word.length)));
const termOf = (neighbour: Neighbour | null): number => (neighbour !== null && terms.has(neighbour.hash) ? 1 : 0);

export const contextSize = 48;

/** Writes the word's context features into `into` and returns their number. */
export function contextFeatures(
  text: string,
  word: Word,
  all: number,
  language: LanguageNumber,
  previous: Beside | null,
  next: Omit<Beside, 'tag'> | null,
  into: Int32Array,
): number {
  const listed = all & together;
  let count = 0;
  const put = (hash: number): void => {
    into[count++] = placeOf(hash);
  };
  const left = before(text, word.start);
  const right = after(text, word.end);
  const farLeft: Neighbour | null = left.start > 0 ? before(text, left.start) : null;
  const farRight: Neighbour | null = right.start > 0 ? after(text, right.end) : null;
  const isPerson = listed & 3;
  put(step(step(seed(20), left.hash), left.sign));
  put(step(seed(21), left.hash));
  put(step(step(seed(22), left.hash), listed));
  put(step(step(seed(23), right.hash), right.sign));
  put(step(seed(24), right.hash));
  put(step(step(seed(25), right.hash), isPerson));
  put(step(step(seed(26), left.hash), farLeft?.hash ?? 0));
  put(step(step(seed(27), right.hash), farRight?.hash ?? 0));
  put(step(step(seed(28), left.hash), right.hash));
  put(step(step(step(seed(29), left.sign), left.kind), language));
  put(step(step(step(seed(30), right.sign), right.kind), language));
  put(step(step(step(seed(31), left.sign), right.sign), isPerson));
  put(step(step(step(seed(32), left.sign), listed), language));
  put(step(step(step(seed(33), right.sign), right.kind), listed));
  put(step(step(seed(34), farLeft?.hash ?? 0), farLeft?.sign ?? 0));
  put(step(step(step(seed(35), left.kind), right.kind), listed));
  const [leftTag, leftListed, leftShape] =
    previous === null ? [3, -1, 0] : [previous.tag, previous.listed & together, previous.shape];
  put(step(step(step(seed(36), leftTag), left.sign), language));
  put(step(step(step(seed(37), leftTag), left.sign), listed));
  put(step(step(seed(38), leftListed), listed));
  put(step(step(step(seed(39), leftTag), leftListed), shapeOf(word)));
  const [rightListed, rightShape] = next === null ? [-1, 0] : [next.listed & together, next.shape];
  put(step(step(step(seed(40), rightListed), listed), right.sign));
  put(step(step(step(seed(41), rightShape), shapeOf(word)), language));
  put(step(step(step(seed(42), leftShape), shapeOf(word)), leftTag));
  put(step(step(seed(43), right.kind === kinds.digits ? 1 : 0), listed));
  const term = termOf(left) | (termOf(farLeft) << 1) | (termOf(right) << 2) | (termOf(farRight) << 3);
  put(step(step(seed(44), term), right.sign));
  put(step(step(seed(45), term), listed));
  const [group, rightGroup] = [groupOf(left.hash), groupOf(right.hash)];
  const [farGroup, farRightGroup] = [groupOf(farLeft?.hash ?? 0), groupOf(farRight?.hash ?? 0)];
  put(step(step(seed(53), group), left.sign));
  put(step(step(seed(54), group), listed));
  put(step(step(seed(55), rightGroup), right.sign));
  put(step(step(seed(56), rightGroup), listed));
  put(step(step(seed(57), group), farGroup));
  put(step(step(seed(58), rightGroup), farRightGroup));
  put(step(step(seed(59), group), rightGroup));
  put(step(step(seed(60), farGroup), left.hash));
  put(step(seed(61), farGroup));
  put(step(seed(62), farRightGroup));
  return count;
}
