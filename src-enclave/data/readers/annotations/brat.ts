// Reads BRAT's standoff format (brat.nlplab.org/standoff.html). Each NAME.txt has a NAME.ann beside it, with a line such as "T1<tab>Disease
// 12 18<tab>asthma" for each span. In a discontinuous span, ";" separates the parts' offsets and a space separates their words.

import { offsetUnits, placedSpans } from '../../../common/schemas/tasks/spans/offset-units.ts';
import type { RowLog } from '../row-log.ts';
import { noteAnnotations } from './annotation-notes.ts';

export const isStandoff = (path: string): boolean => /\.ann$/i.test(path);
export const standoffOf = (letter: string): string => letter.replace(/\.txt$/i, '.ann');

/**
 * Returns the spans as a JSON cell, with the text that each quotes. If a line is not a valid annotation, returns its line number instead.
 */
export function spansOfStandoff(standoff: string, log: RowLog): string | number {
  const spans: object[] = [];
  for (const [index, line] of standoff.split(/\r\n?|\n/).entries()) {
    if (line.trim() === '') continue;
    // Relations, events, attributes, modifiers, normalisations, equivalences and notes are skipped and counted.
    if (/^(?:[REAMN#]\S*|\*)\s/.test(line)) {
      noteAnnotations(log, 'annotations-left-out');
      continue;
    }
    const [, label, offsets, quoted] = /^T\S*\s(\S+) (\d+ \d+(?:;\d+ \d+)*)(?:\s(.*))?$/s.exec(line) ?? [];
    if (offsets === undefined) return index + 1;
    const parts = offsets.split(';').map((part) => part.split(' ').map(Number));
    if (parts.length > 1) noteAnnotations(log, 'spans-in-parts');
    const lengths = parts.map(([start = 0, end = 0]) => end - start);
    const quotes = quoted === undefined ? [] : quotesOfParts(quoted, lengths);
    for (const [at, [start, end]] of parts.entries()) spans.push({ start, end, label, text: quotes[at] });
  }
  return JSON.stringify(spans);
}

/** Divides a quote among the parts of a span, so that each part is checked against the text. The last part gets whatever remains. */
function quotesOfParts(quoted: string, lengths: readonly number[]): readonly string[] {
  if (lengths.length === 1) return [quoted];
  let start = 0;
  const ranges = lengths.map((length) => {
    const range = { start, end: start + length };
    start = range.end + 1;
    return range;
  });
  const placings = offsetUnits.map((unit) => placedSpans(ranges, quoted, unit));
  const parts = placings.find((placed) => placed.at(-1)?.end === quoted.length) ?? ranges;
  return parts.map((part, at) => quoted.slice(part.start, at === parts.length - 1 ? undefined : part.end));
}
