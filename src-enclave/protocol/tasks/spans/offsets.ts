// Offsets into a text. In here they count UTF-16 units, as strings do; files and other programs count code points, as Python does.

import type { Stretch } from './words.ts';

export type Span = Stretch & { readonly label: string };
export type FoundSpan = Span & { readonly probability: number };

/** A stretch of a text that gave way to `length` other units. Edits are in order and do not overlap. */
export type Edit = Stretch & { readonly length: number };

/** Where a stretch lies after the edits. One that begins or ends within an edit takes in all that stands there now. */
export function moved({ start, end }: Stretch, edits: readonly Edit[]): Stretch {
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

/** The same of spans in order. What two of them share of an edit goes to the first. */
export function movedSpans<Some extends Stretch>(spans: readonly Some[], edits: readonly Edit[]): readonly Some[] {
  let taken = 0;
  return spans.flatMap((span) => {
    const { start, end } = moved(span, edits);
    const from = Math.max(start, taken);
    taken = Math.max(taken, end);
    return from < end ? [{ ...span, start: from, end }] : [];
  });
}

/** The edits that lead back. */
export function undone(edits: readonly Edit[]): readonly Edit[] {
  let shift = 0;
  return edits.map(({ start, end, length }) => {
    const now = start + shift;
    shift += length - (end - start);
    return { start: now, end: now + length, length: end - start };
  });
}

/** Edits that make one unit of each match. */
export const countedAsOne = (text: string, pattern: RegExp): readonly Edit[] =>
  Array.from(text.matchAll(pattern), ({ 0: found, index }) => ({ start: index, end: index + found.length, length: 1 }));

/** From UTF-16 units to code points. */
export const toCodePoints = (text: string): readonly Edit[] => countedAsOne(text, /[\u{10000}-\u{10FFFF}]/gu);

/** The text in the parts that spans, in order, cut it into. */
export function spanParts<Some extends Stretch>(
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

/** For a terminal: "No sign of [asthma](Disease)." */
export const markedUp = (text: string, spans: readonly Span[]): string =>
  spanParts(text, spans)
    .map((part) => (part.span === null ? part.text : `[${part.text}](${part.span.label})`))
    .join('');
