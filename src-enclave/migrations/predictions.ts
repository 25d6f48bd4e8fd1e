// Supplies the details that earlier releases did not store with the predictions in a dataset's table.

import type { DatasetCard } from '../common/schemas/datasets/dataset.ts';
import type { Span } from '../common/schemas/tasks/spans/offsets.ts';
import type { JoinedRow } from '../data/registry/table/dataset-table.ts';
import { spansValue } from '../data/registry/table/table-values.ts';

const isInWord = (text: string, offset: number): boolean =>
  offset > 0 && /^[\p{L}\d]{2}$/u.test(text.slice(offset - 1, offset + 1));

/** Returns the start of the next occurrence as whole words, or else of any occurrence, or -1. */
function nextOccurrence(text: string, words: string, from: number): number {
  const first = text.indexOf(words, from);
  for (let start = first; start >= 0; start = text.indexOf(words, start + 1))
    if (!isInWord(text, start) && !isInWord(text, start + words.length)) return start;
  return first;
}

/** Releases up to 0.4.0 stored only the spans' words, in the order of the text. */
function spansByWords(text: string, value: string, labels: readonly string[]): Span[] {
  const quoted: { label: string; words: string }[] = [];
  for (const piece of value.split('; ')) {
    const label = labels.find((name) => piece.startsWith(`${name}: `));
    const last = quoted.at(-1);
    if (label !== undefined) quoted.push({ label, words: piece.slice(`${label}: `.length) });
    else if (last !== undefined) last.words += `; ${piece}`;
  }
  const spans: Span[] = [];
  for (const { label, words } of quoted) {
    const start = nextOccurrence(text, words, spans.at(-1)?.end ?? 0);
    if (start >= 0) spans.push({ start, end: start + words.length, label });
  }
  return spans;
}

/**
 * Returns the offsets of the spans that a model predicted for a row, or undefined if the prediction does not fit the text.
 * @param value The prediction as the table shows it.
 */
export function predictedSpans(
  { labels }: Pick<DatasetCard, 'labels'>,
  text: string,
  value: string,
  stored: Span[] | undefined,
): Span[] | undefined {
  return [stored ?? [], spansByWords(text, value, labels)].find((spans) => spansValue(text, spans) === value);
}

/** Release 0.3.0 stored only the predicted label's probability. With two labels, that determines the other one. */
export function probabilityFromConfidence(
  { predicted }: JoinedRow,
  label: string,
  labels: readonly string[],
): number | null {
  const { value, confidence = null } = predicted?.[0] ?? {};
  if (confidence === null || !labels.includes(String(value))) return null;
  if (value === label) return confidence;
  return labels.length === 2 ? Number((1 - confidence).toFixed(6)) : null;
}
