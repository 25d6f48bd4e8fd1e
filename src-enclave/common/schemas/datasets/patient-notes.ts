// The format of a patient's joined notes, which a patient-level model reads as one text (docs/train.md#one-label-for-a-patients-notes).

import { recordSeparator } from '../../base/record-separator.ts';

export const noteSeparator = `\n\n${recordSeparator}\n\n`;

const hasText = (note: string): boolean => note.trim() !== '';

/** Joins notes in their given order. Blank notes are left out. */
export const joinNotes = (notes: readonly string[]): string => notes.filter(hasText).join(noteSeparator);

/** Returns the index of the note that each part of `joinNotes(notes)` comes from. A note that contains separators has several parts. */
export const notesOfParts = (notes: readonly string[]): number[] =>
  notes.flatMap((note, index) => (hasText(note) ? note.split(recordSeparator).map(() => index) : []));

/** Returns the notes that a passage of the joined text overlaps. @param parts The note of each part, as from `notesOfParts`. */
export function notesOfPassage(
  joined: string,
  { start = 0, text }: { readonly start?: number; readonly text: string },
  parts: readonly number[],
): number[] {
  const first = joined.slice(0, start).split(recordSeparator).length - 1;
  return [
    ...new Set(text.split(recordSeparator).flatMap((part, at) => (hasText(part) ? (parts[first + at] ?? []) : []))),
  ];
}

/** Shows the boundaries between notes as " | ", because the separator is not printable. */
export const withVisibleBoundaries = (text: string): string =>
  text
    .split(recordSeparator)
    .filter(hasText)
    .map((part) => part.trim())
    .join(' | ');
