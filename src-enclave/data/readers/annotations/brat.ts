// Reads BRAT's standoff format (brat.nlplab.org/standoff.html). Each NAME.txt has a NAME.ann beside it, with a line such as "T1<tab>Disease
// 12 18<tab>asthma" for each span. In a discontinuous span, ";" separates the parts' offsets and a space separates their words.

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
    for (const [start, end] of parts) spans.push({ start, end, label, text: parts.length > 1 ? undefined : quoted });
  }
  return JSON.stringify(spans);
}
