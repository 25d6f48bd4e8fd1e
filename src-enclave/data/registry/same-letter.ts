// Recognises a stored letter in another file by its text.

import type { DatasetRow } from '../../common/schemas/datasets/dataset.ts';

export type Texts = Pick<DatasetRow, 'first' | 'second'>;

const anyPlaceholder = /\[[^\][]{1,40}\]/;
const maxIdentifierLength = 200;

/** True if `redacted` is `text` with some short passages replaced by placeholders. */
export function isRedactionOf(redacted: string, text: string, placeholder = anyPlaceholder): boolean {
  // Most other texts are rejected here, without being split.
  if (!text.endsWith(redacted.slice(redacted.lastIndexOf(']') + 1))) return false;
  const [start = '', ...pieces] = redacted.split(placeholder);
  if (!text.startsWith(start)) return false;
  let end = start.length;
  for (const [place, piece] of pieces.entries()) {
    const found = place === pieces.length - 1 ? text.lastIndexOf(piece) : text.indexOf(piece, end + 1);
    if (found <= end || found - end > maxIdentifierLength) return false;
    end = found + piece.length;
  }
  return end === text.length;
}

export const textKey = ({ first, second }: Texts): string => (second === null ? first : `${first}\0${second}`);

const minDistinctiveWords = 10;

/** False for a text that is so short that several patients may share it, such as "No acute findings." */
export const isDistinctive = (text: string): boolean =>
  (text.match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu)?.length ?? 0) >= minDistinctiveWords;

const wordsOf = (texts: Texts): string[] =>
  textKey(texts)
    .toLowerCase()
    .match(/\p{Script=Han}|[^\s\p{P}\p{Script=Han}]+/gu) ?? [];

/** True if a letter has all of an earlier text, which is not just a standard phrase. */
export const isAddendum = (before: Texts, after: Texts): boolean =>
  isDistinctive(textKey(before)) && wordsOf(after).join(' ').includes(wordsOf(before).join(' '));

const minKeptShare = 0.8;

/** True if a letter keeps most pairs of consecutive words of an earlier text, as after a correction. */
export function isSimilar(before: Texts, after: Texts): boolean {
  const pairsOf = (texts: Texts): string[] => wordsOf(texts).map((word, at, all) => `${all[at - 1] ?? ''} ${word}`);
  const earlier = pairsOf(before);
  const later = new Set(pairsOf(after));
  return earlier.filter((pair) => later.has(pair)).length >= minKeptShare * earlier.length;
}
