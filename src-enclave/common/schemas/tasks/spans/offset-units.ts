// Converts span offsets from the unit in which an annotation tool counted them to UTF-16 code units.
//
// BRAT, Prodigy and Label Studio count code points. doccano (its issue 2290), older versions of Label Studio (its issue 1347) and Java
// programs count UTF-16 units. A file that is read in Python's text mode, or by an XML parser, has CR LF as one character. Programs in Go,
// Rust and C count UTF-8 bytes, and Swift counts graphemes (Unicode Standard Annex 29).

import { countedAsOne, invertEdits, moved, toCodePoints, type Edit } from './offsets.ts';
import type { TextRange } from './words.ts';

/** The units that differ by a few positions at most. The suffix `lf` means that CR LF counts as one character. */
export const characterUnits = ['code-points', 'utf-16', 'code-points-lf', 'utf-16-lf'] as const;
/** All units, in order of preference. */
export const offsetUnits = [...characterUnits, 'bytes', 'graphemes'] as const;
export type OffsetUnit = (typeof offsetUnits)[number];

const utf8Length = (point: number): number => (point < 0x800 ? 2 : point < 0x10000 ? 3 : 4);

const toBytes = (text: string): readonly Edit[] =>
  Array.from(text.matchAll(/\P{ASCII}/gu), ({ 0: found, index }) => ({
    start: index,
    end: index + found.length,
    length: utf8Length(found.codePointAt(0) ?? 0),
  }));

/** Segmenting is slow, so only the stretches that can hold a grapheme of several code units are segmented. */
function toGraphemes(text: string): readonly Edit[] {
  const stretches = [...text.matchAll(/\r\n|.?[\u0300-\uFFFF]+/g)];
  if (stretches.length === 0) return [];
  const segmenter = new Intl.Segmenter('en');
  return stretches.flatMap(({ 0: stretch, index: from }) =>
    Array.from(segmenter.segment(stretch), ({ segment, index }) => ({
      start: from + index,
      end: from + index + segment.length,
      length: 1,
    })).filter(({ start, end }) => end - start > 1),
  );
}

const editsTo: Readonly<Record<OffsetUnit, (text: string) => readonly Edit[]>> = {
  'code-points': toCodePoints,
  'utf-16': () => [],
  'code-points-lf': (text) => countedAsOne(text, /\r\n|[\u{10000}-\u{10FFFF}]/gu),
  'utf-16-lf': (text) => countedAsOne(text, /\r\n/g),
  bytes: toBytes,
  graphemes: toGraphemes,
};

/** Returns the spans with offsets in UTF-16 code units. A span whose byte offsets lie inside a character gets the start -1. */
export function placedSpans<Some extends TextRange>(spans: readonly Some[], text: string, unit: OffsetUnit): Some[] {
  const edits = editsTo[unit](text);
  const inverse = invertEdits(edits);
  return spans.map((span) => {
    const range = moved(span, inverse);
    const back = unit === 'bytes' ? moved(range, edits) : span;
    return { ...span, start: back.start === span.start && back.end === span.end ? range.start : -1, end: range.end };
  });
}
