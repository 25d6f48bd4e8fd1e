// Parses a cell of span annotations and validates it against its text. The cell is a JSON list of {start, end, label}, of Label Studio's
// {start, end, labels}, of doccano's {start_offset, end_offset, label}, or of doccano's and spaCy's [start, end, label].
//
// Tools count offsets in different units, and the unit under which all spans fit is used. One row cannot tell bytes or graphemes from a
// coincidence unless its spans quote their text, so the readers detect these units over many rows (annotations/source-offsets.ts).

import { labelOf } from '../../datasets/label-spelling.ts';
import { characterUnits, offsetUnits, placedSpans } from './offset-units.ts';
import { moved, toCodePoints, type Span } from './offsets.ts';
import { wordsIn, type TextRange } from './words.ts';

/** A span as it is written in a cell. `text` is the text that it quotes, if any. */
export type WrittenSpan = Span & { readonly text: string | undefined };

const isOffset = (value: unknown): value is number => Number.isSafeInteger(value);
const stringOf = (value: unknown): string | undefined =>
  typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;

/** Returns one span for each label of a list entry, one with an empty label if it has none, and none if the entry is not a span. */
function entrySpans(entry: unknown): readonly WrittenSpan[] {
  const get = (...names: string[]): unknown =>
    names.map((name) => Reflect.get(Object(entry), name)).find((value) => value !== undefined);
  const [start, end] = [get('start', 'start_offset', '0'), get('end', 'end_offset', '1')];
  if (!isOffset(start) || !isOffset(end)) return [];
  const text = stringOf(get('text') ?? get('quote', 'span_text', 'covered_text', 'mention', 'surface'));
  const labels = [get('label', 'labels', '2')]
    .flat()
    .map((name) => labelOf(stringOf(name) ?? ''))
    .filter((label) => label !== '');
  return (labels.length === 0 ? [''] : labels).map((label) => ({ start, end, label, text }));
}

function regionsIn(cell: string): readonly WrittenSpan[] | null {
  try {
    const list: unknown = JSON.parse(cell);
    const entries = Array.isArray(list) ? list.map(entrySpans) : [[]];
    return entries.every(({ length }) => length > 0) ? entries.flat() : null;
  } catch {
    // The parse error is discarded, because its message would quote the cell.
    return null;
  }
}

/** Parses the spans of a cell as written. Returns null if the cell is not a list of labelled spans. */
export function writtenSpans(cell: string): readonly WrittenSpan[] | null {
  const regions = regionsIn(cell);
  return regions === null || regions.some(({ label }) => label === '') ? null : regions;
}

/**
 * Writes spans in UTF-16 units as a cell whose offsets count code points. A span from a reader that knows its unit is made to quote its
 * text, so that no unit has to be guessed. A span from another cell keeps its quote, or its lack of one.
 */
export function spansCell(spans: readonly (Span | WrittenSpan)[], text: string): string {
  const edits = toCodePoints(text);
  return JSON.stringify(
    spans.map((span) => ({
      ...moved(span, edits),
      label: span.label,
      text: 'text' in span ? span.text : text.slice(span.start, span.end),
    })),
  );
}

/** Removes the quoted texts from a cell of spans, because a name cannot be redacted without its context. Other cells are unchanged. */
export function withoutQuotes(cell: string): string {
  const regions = cell.trimStart().startsWith('[') ? regionsIn(cell) : null;
  return regions?.some(({ text }) => text !== undefined) === true
    ? JSON.stringify(regions.map(({ start, end, label }) => ({ start, end, label })))
    : cell;
}

export type Remark = 'spans-overlap' | 'spans-within-words';

export type WordCuts = {
  readonly spans: number;
  /** The number of spans that cut a word at an unusual position and quote no text, so that nothing shows whether the cut was meant. */
  readonly unconfirmed: number;
};

/** The validated spans, or an error. `wrong` is a message that continues a sentence about the row, and never quotes its text. */
type Checked =
  | { readonly spans: readonly Span[]; readonly remarks: readonly Remark[]; readonly cuts: WordCuts }
  | { readonly wrong: string };

/** Normalises quoted text for comparison. Label Studio writes a line break in a quote as a backslash and an n, and BRAT as a space. */
const bare = (words: string): string => words.replaceAll(/\\n|\s/g, '').normalize('NFC');

/** True if the span lies in the text, and quotes either nothing or the text at its position. */
export function isConfirmed({ start, end, text: quote }: WrittenSpan, text: string): boolean {
  if (start < 0 || end > text.length) return false;
  const covered = text.slice(start, end);
  return quote === undefined || quote === covered || bare(quote) === bare(covered);
}

/** Places the spans with the first unit under which all fit, or else with the first under which all are confirmed. */
function bestPlaced(
  written: readonly WrittenSpan[],
  text: string,
  fits: (span: WrittenSpan) => boolean,
): readonly WrittenSpan[] {
  const hasQuotes = written.every((span) => span.text !== undefined);
  let confirmed: readonly WrittenSpan[] | undefined;
  // If every span quotes its text, also try offsets that counted a byte order mark.
  for (const mark of hasQuotes ? [0, 1] : [0]) {
    const shifted = written.map((span) => ({ ...span, start: span.start - mark, end: span.end - mark }));
    for (const unit of hasQuotes ? offsetUnits : characterUnits) {
      const spans = placedSpans(shifted, text, unit);
      if (!spans.every((span) => isConfirmed(span, text))) continue;
      if (spans.every(fits)) return spans;
      confirmed ??= spans;
    }
  }
  return confirmed ?? placedSpans(written, text, 'code-points');
}

/** Scripts that write no spaces between words, or that attach particles and articles to them. */
const unspaced = /[\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Hangul}\p{sc=Arabic}\p{sc=Hebrew}]/u;

/** True if annotators commonly begin or end a span at this position within a word, as they do between the number and the unit of 500mg. */
function isUsualCut(text: string, at: number): boolean {
  const around = text.slice(at - 1, at + 1);
  return unspaced.test(around) || /^\d\p{L}$/u.test(around);
}

/** Validates a cell's spans and returns them in order, in UTF-16 units, widened to whole words and without overlaps. */
export function checkedSpans(cell: string, text: string): Checked {
  const written = regionsIn(cell);
  if (written === null)
    return {
      wrong:
        'the spans must be a JSON list such as [{"start": 0, "end": 6, "label": "Disease"}], or [] if there are none.',
    };
  const words = wordsIn(text);
  const [starts, ends] = [new Set(words.map(({ start }) => start)), new Set(words.map(({ end }) => end))];
  const fits = (span: TextRange): boolean => starts.has(span.start) && ends.has(span.end);
  const remarks = new Set<Remark>();
  const cuts = { spans: written.length, unconfirmed: 0 };
  const whole: Span[] = [];
  for (const [index, span] of bestPlaced(written, text, fits).entries()) {
    const named = `the span from ${written[index]?.start} to ${written[index]?.end}`;
    if (span.label === '') return { wrong: `${named} has no label. Give it a "label", or remove it.` };
    if (span.start < 0 || span.end > text.length)
      return { wrong: `${named} lies outside the text, which has ${Array.from(text).length} characters.` };
    if (span.end <= span.start) return { wrong: `${named} must end after it starts.` };
    if (!isConfirmed(span, text))
      return {
        wrong: `${named} quotes words that do not match the text at that position. The text may have been changed after it was annotated.`,
      };
    const own = fits(span) ? [span] : words.filter((word) => overlap(word, span));
    const [start, end] = [own[0]?.start, own.at(-1)?.end];
    if (start === undefined || end === undefined) return { wrong: `${named} contains no words.` };
    if (start < span.start || end > span.end) {
      remarks.add('spans-within-words');
      const isOdd =
        (start < span.start && !isUsualCut(text, span.start)) || (end > span.end && !isUsualCut(text, span.end));
      if (span.text === undefined && isOdd) cuts.unconfirmed++;
    }
    whole.push({ start, end, label: span.label });
  }
  const kept: Span[] = [];
  for (const span of whole.toSorted((a, b) => b.end - b.start - (a.end - a.start))) {
    const other = kept.find((longer) => overlap(longer, span));
    if (other === undefined) kept.push(span);
    else if (other.start !== span.start || other.end !== span.end || other.label !== span.label)
      remarks.add('spans-overlap');
  }
  return { spans: kept.toSorted((a, b) => a.start - b.start), remarks: [...remarks], cuts };
}

export const overlap = (one: TextRange, other: TextRange): boolean => one.start < other.end && other.start < one.end;
