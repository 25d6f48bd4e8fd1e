// Splits a line of a note into words that keep their offsets. Check boxes and the borders of table cells are words of their own, and a
// missing space after a full stop or a colon is restored.

import { abbreviations } from './cues.ts';

/** `start` and `end` are offsets into the note in UTF-16 code units. */
export type Word = { readonly text: string; readonly start: number; readonly end: number };

const space = String.raw`\x00-\x20\x85\xa0\u2000-\u200b\u202f\u3000\ufeff`;
const stops = '.:!?。：！？';
const piecePattern = new RegExp(
  String.raw`(\[[ _]{0,3}\]|\( \)|[☐□])|(\[ ?[xX✓✔] ?\]|\([xX]\)|[☒☑✓✔])|[|[(]|[^${space}${stops}|[(☐□☒☑✓✔]+[${stops}]*|[${stops}]+`,
  'g',
);

export const startsUpper = ([first = '']: string): boolean => first !== first.toLowerCase();
export const startsLower = ([first = '']: string): boolean => first !== first.toUpperCase();
export const isBox = (word: string): boolean => word === '☐' || word === '☒';
export const endsWithColon = (word: string): boolean => /[:：]$/.test(word);
export const endsWithStop = (word: string): boolean => /[.!?。！？]["”’)]?$/.test(word);
export const textOf = (words: readonly Word[]): string => words.map(({ text }) => text).join(' ');
export const lengthOf = (text: string): number => Array.from(text).length;

/** Returns true if two pieces with no space between them are separate words, unlike those of "e.g.", "4.2" and "10:30". */
function areSeparate(piece: string, next: string): boolean {
  if (/[☐☒|。：！？]$/.test(piece) || /^[☐☒|]/.test(next)) return true;
  const isNumber = /^[0-9]/.test(next);
  if (piece.endsWith(':')) return !isNumber && !next.startsWith('/');
  if (!/.[.!?]$/.test(piece)) return false;
  if (/^\p{L}.$/u.test(piece)) return startsUpper(next) && next !== next.toUpperCase();
  return startsUpper(next) || (isNumber && /\p{L}{2}.$/u.test(piece));
}

/** Returns the words of a line. Every check box becomes ☐ or ☒, and a tab or a wide gap between two words becomes |. */
export function wordsOf(line: string, offset: number): readonly Word[] {
  const words: Word[] = [];
  let [previous, previousEnd] = ['', 0];
  for (const { 0: written, 1: empty, 2: ticked, index } of line.matchAll(piecePattern)) {
    const text = empty ? '☐' : ticked ? '☒' : written;
    const [start, end, gap] = [offset + index, offset + index + written.length, line.slice(previousEnd, index)];
    const open = gap === '' && !areSeparate(previous, text) ? words.pop() : undefined;
    if (/\t| {3}/.test(gap) && /[\p{L}\p{N}]$/u.test(previous) && /^[\p{L}\p{N}]/u.test(text))
      words.push({ text: '|', start, end: start });
    words.push(open ? { text: open.text + text, start: open.start, end } : { text, start, end });
    [previous, previousEnd] = [text, index + written.length];
  }
  return words;
}

export const isAbbreviation = (word: string): boolean =>
  word.endsWith('.') && abbreviations.has(word.toLowerCase().slice(word.startsWith('(') ? 1 : 0, -1));
