// Maps text offsets through edits. Offsets here are in UTF-16 code units, like JavaScript strings, whereas files and other programs count
// code points, like Python.

import type { TextRange } from './words.ts';

export type Span = TextRange & { readonly label: string };
export type FoundSpan = Span & { readonly probability: number };

/** A range of a text that was replaced by `length` code units. Edits in a list are in order and do not overlap. */
export type Edit = TextRange & { readonly length: number };

/** Returns the position of a range after the edits. A range that starts or ends inside an edit grows to cover the whole replacement. */
export function moved({ start, end }: TextRange, edits: readonly Edit[]): TextRange {
  let [from, to, shift] = [start, end, 0];
  for (const edit of edits) {
    if (edit.start >= end) break;
    const now = edit.start + shift;
    shift += edit.length - (edit.end - edit.start);
    if (edit.start <= start) from = edit.end <= start ? start + shift : now;
    to = Math.max(end, edit.end) + shift;
  }
  return { start: from, end: to };
}

/** Applies `moved` to ordered spans. If two spans would share a replacement, the first one gets it. */
export function movedSpans<Some extends TextRange>(spans: readonly Some[], edits: readonly Edit[]): readonly Some[] {
  let taken = 0;
  return spans.flatMap((span) => {
    const { start, end } = moved(span, edits);
    const from = Math.max(start, taken);
    taken = Math.max(taken, end);
    return from < end ? [{ ...span, start: from, end }] : [];
  });
}

/** Returns the inverse edits, which map offsets back to the original text. */
export function invertEdits(edits: readonly Edit[]): readonly Edit[] {
  let shift = 0;
  return edits.map(({ start, end, length }) => {
    const now = start + shift;
    shift += length - (end - start);
    return { start: now, end: now + length, length: end - start };
  });
}

/** Returns the edits that shrink each match of `pattern` to a single unit. */
export const countedAsOne = (text: string, pattern: RegExp): readonly Edit[] =>
  Array.from(text.matchAll(pattern), ({ 0: found, index }) => ({ start: index, end: index + found.length, length: 1 }));

/** Returns the edits that convert UTF-16 offsets to code point offsets. */
export const toCodePoints = (text: string): readonly Edit[] => countedAsOne(text, /[\u{10000}-\u{10FFFF}]/gu);

/** Splits a text into the ordered spans and the text between them. */
export function spanParts<Some extends TextRange>(
  text: string,
  spans: readonly Some[],
): readonly { readonly text: string; readonly span: Some | null }[] {
  let read = 0;
  const parts = spans.flatMap((span) => {
    const before = text.slice(read, span.start);
    read = span.end;
    return [
      { text: before, span: null },
      { text: text.slice(span.start, span.end), span },
    ];
  });
  return [...parts, { text: text.slice(read), span: null }].filter((part) => part.text !== '');
}

/** Marks up the spans of a text for the terminal: "No sign of [asthma](Disease)." */
export const markedUp = (text: string, spans: readonly Span[]): string =>
  spanParts(text, spans)
    .map((part) => (part.span === null ? part.text : `[${part.text}](${part.span.label})`))
    .join('');
