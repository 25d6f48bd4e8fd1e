// Selects words of a letter with the keyboard or the mouse, and cuts a text at the ends of its marks. Offsets are UTF-16 code units.

import type { LabelText, TextPlace } from '../../../src-main/contract/index.ts';

type Range = Pick<TextPlace, 'start' | 'end'>;

/** Chinese has no spaces, so each of its characters counts as a word. */
const wordPattern = /\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{M}\p{N}])+/gu;

export const overlaps = (one: Range, other: Range): boolean => one.start < other.end && other.start < one.end;

function wordsOf(texts: LabelText): TextPlace[] {
  return (['first', 'second'] as const).flatMap((field) =>
    Array.from((texts[field] ?? '').matchAll(wordPattern), ({ 0: word, index }) => ({
      field,
      start: index,
      end: index + word.length,
    })),
  );
}

export type Move = 'next' | 'previous' | 'extend' | 'shrink' | 'next-sentence' | 'previous-sentence';

/** Without a selection, every move selects the first word. A move past either end changes nothing. */
export function moveSelection(texts: LabelText, selection: TextPlace | null, move: Move): TextPlace | null {
  const words = wordsOf(texts);
  if (selection === null) return words[0] ?? null;
  const isSelected = (word: TextPlace): boolean => word.field === selection.field && overlaps(word, selection);
  const first = words.findIndex(isSelected);
  const last = words.findLastIndex(isSelected);
  const endingAt = (word: TextPlace | undefined): TextPlace =>
    word?.field === selection.field ? { ...selection, end: word.end } : selection;
  const beginsSentence = (word: TextPlace, at: number): boolean => {
    const before = words[at - 1];
    return (
      before?.field !== word.field || /[.!?]\s|[\n。]/.test(texts[word.field]?.slice(before.end, word.start) ?? '')
    );
  };
  const moves = {
    next: () => words[last + 1],
    previous: () => words[first - 1],
    extend: () => endingAt(words[last + 1]),
    shrink: () => endingAt(words[Math.max(first, last - 1)]),
    'next-sentence': () => words.find((word, at) => at > last && beginsSentence(word, at)),
    'previous-sentence': () => words.findLast((word, at) => at < first && beginsSentence(word, at)),
  };
  return moves[move]() ?? selection;
}

/** Extends what the mouse has selected to whole words, and drops the white space at its ends. Returns null if it has no word. */
export function wholeWords(texts: LabelText, { field, start, end }: TextPlace): TextPlace | null {
  const selected = (texts[field] ?? '').slice(start, end);
  const words = wordsOf(texts).filter((word) => word.field === field && overlaps(word, { start, end }));
  const first = words[0];
  const last = words.at(-1);
  if (first === undefined || last === undefined) return null;
  return {
    field,
    start: Math.min(first.start, end - selected.trimStart().length),
    end: Math.max(last.end, start + selected.trimEnd().length),
  };
}

/** Returns the whole text in parts, each with the marks that cover it. Marks may overlap. */
export function markedParts<Mark extends Range>(text: string, marks: readonly Mark[]) {
  const cuts = [...new Set([0, ...marks.flatMap(({ start, end }) => [start, end])])]
    .filter((cut) => cut < text.length)
    .toSorted((a, b) => a - b);
  return cuts.map((start, at) => {
    const end = cuts[at + 1] ?? text.length;
    return { start, end, text: text.slice(start, end), marks: marks.filter((mark) => overlaps(mark, { start, end })) };
  });
}
