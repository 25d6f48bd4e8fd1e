// Compares generated text with references: exact match as in SQuAD, and ROUGE-1, -2 and -L as in the rouge-score package, without stemming
// but with letters of all scripts. The functions are pure and retain no text.

import { expectPositiveInteger } from '../../base/expect.ts';

export type PrecisionRecall = { readonly precision: number; readonly recall: number; readonly f1: number };

/** Returns 1 if the normalised prediction equals one of the normalised references, and otherwise 0. */
export function exactMatch(prediction: string, answers: readonly string[]): number {
  return answers.some((answer) => normaliseAnswer(answer) === normaliseAnswer(prediction)) ? 1 : 0;
}

/** Converts to lower case, removes ASCII punctuation and the words a, an and the, and collapses white space. */
export function normaliseAnswer(text: string): string {
  const plain = text.toLowerCase().replaceAll(/[!-/:-@[-`{-~]/g, '');
  return splitWords(plain.replaceAll(/(?<![\p{L}\p{N}_])(?:a|an|the)(?![\p{L}\p{N}_])/gu, ' ')).join(' ');
}

/** Scores the overlap of word n-grams of length `size` (Lin 2004). */
export function rougeN(prediction: string, reference: string, size: number): PrecisionRecall {
  expectPositiveInteger(size, 'size');
  const [own, wanted] = [ngrams(rougeWords(prediction), size), ngrams(rougeWords(reference), size)];
  return scoreOverlap(overlap(own, wanted), own, wanted);
}

/** Scores the longest common subsequence of words. */
export function rougeL(prediction: string, reference: string): PrecisionRecall {
  const [own, wanted] = [rougeWords(prediction), rougeWords(reference)];
  return scoreOverlap(longestCommonSubsequence(own, wanted), own, wanted);
}

function scoreOverlap(common: number, own: readonly string[], wanted: readonly string[]): PrecisionRecall {
  if (common === 0) return { precision: 0, recall: 0, f1: 0 };
  const [precision, recall] = [common / own.length, common / wanted.length];
  return { precision, recall, f1: (2 * precision * recall) / (precision + recall) };
}

/**
 * Splits a text into words. rouge-score recognises only the letters a to z, so it breaks "Übelkeit" and ignores Chinese. Here, each Chinese
 * or Japanese character counts as a word.
 */
function rougeWords(text: string): string[] {
  const apart = text.toLowerCase().replaceAll(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/gu, ' $& ');
  return splitWords(apart.replaceAll(/[^\p{L}\p{M}\p{Nd}]+/gu, ' '));
}

function splitWords(text: string): string[] {
  return text.split(/\s+/u).filter((word) => word !== '');
}

function ngrams(words: readonly string[], size: number): string[] {
  return words.slice(size - 1).map((_, start) => words.slice(start, start + size).join(' '));
}

// Returns the size of the multiset intersection.
export function overlap(left: readonly string[], right: readonly string[]): number {
  const counts = new Map<string, number>();
  for (const item of right) counts.set(item, (counts.get(item) ?? 0) + 1);
  let common = 0;
  for (const item of left) {
    const count = counts.get(item) ?? 0;
    if (count > 0) common++;
    counts.set(item, count - 1);
  }
  return common;
}

function longestCommonSubsequence(left: readonly string[], right: readonly string[]): number {
  let above = new Uint32Array(right.length + 1);
  for (const word of left) {
    const row = new Uint32Array(right.length + 1);
    for (const [index, other] of right.entries())
      row[index + 1] = word === other ? (above[index] ?? 0) + 1 : Math.max(above[index + 1] ?? 0, row[index] ?? 0);
    above = row;
  }
  return above[right.length] ?? 0;
}
