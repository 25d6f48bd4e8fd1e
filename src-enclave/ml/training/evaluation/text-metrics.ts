// Compares generated text with references: exact match, and ROUGE-1, -2 and -L as in the rouge-score package, without stemming but with
// letters of all scripts. The functions are pure and retain no text.

import { expectPositiveInteger } from '../../../common/base/expect.ts';
import { isObject, listOf, parseJson } from '../../../data/readers/tables/json-value.ts';

export type PrecisionRecall = { readonly precision: number; readonly recall: number; readonly f1: number };

/** Returns 1 if the prediction equals one of the references, and otherwise 0. JSON is compared by its values, in any order of its keys. */
export function exactMatch(prediction: string, answers: readonly string[]): number {
  const comparable = (text: string): string => {
    const json = jsonIn(text);
    return json === null ? `text ${normaliseAnswer(text)}` : JSON.stringify(normaliseJson(json));
  };
  const own = comparable(prediction);
  return answers.some((answer) => comparable(answer) === own) ? 1 : 0;
}

/**
 * Ignores case, runs of white space and a closing full stop. Unlike SQuAD's rule, it keeps punctuation and articles, because they
 * distinguish 2.5 mg from 25 mg, HER2+ from HER2-, and hepatitis A from hepatitis.
 */
export function normaliseAnswer(text: string): string {
  const spaced = text.normalize('NFC').toLowerCase().replaceAll(/\s+/gu, ' ');
  return spaced.trim().replace(/ ?[.。]$/u, '');
}

/** Returns the JSON object or array in a text, which may be inside a Markdown fence. Returns null for any other text. */
export function jsonIn(text: string): object | null {
  const json = text.trim().replace(/^```(?:json)?([^]*)```$/u, '$1');
  // `parseJson` tolerates NaN and Infinity, but a program that consumes the output would not.
  const parsed = /[:,[]\s*-?(?:NaN|Infinity)\s*[,}\]]/u.test(json) ? null : parseJson(json);
  return parsed?.kind === 'value' && typeof parsed.value === 'object' ? parsed.value : null;
}

function normaliseJson(value: unknown): unknown {
  if (Array.isArray(value)) return listOf(value).map(normaliseJson);
  if (!isObject(value)) return typeof value === 'string' ? normaliseAnswer(value) : value;
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, entry]) => [key, normaliseJson(entry)]));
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
