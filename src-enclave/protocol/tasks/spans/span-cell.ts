// Parses a cell of span annotations and validates it against its text. The cell is a JSON list of {start, end, label}, of Label Studio's
// {start, end, labels}, of doccano's {start_offset, end_offset, label}, or of doccano's and spaCy's [start, end, label].
//
// Tools count offsets differently. BRAT, Prodigy and Label Studio count code points; doccano (its issue 2290) and older versions of Label
// Studio (its issue 1347) count UTF-16 units; and a file read in Python's text mode has CR LF as one character. The convention under which
// all spans fit is used.

import { labelOf } from '../../datasets/label-spelling.ts';
import { countedAsOne, moved, toCodePoints, invertEdits, type Edit, type Span } from './offsets.ts';
import { wordsIn, type TextRange } from './words.ts';

type Written = Span & { readonly text: unknown };

const isOffset = (value: unknown): value is number => Number.isSafeInteger(value);

/** Returns one span for each label of a list entry, or none if the entry is not a span. */
function entrySpans(entry: unknown): readonly Written[] {
  const get = (...names: string[]): unknown =>
    names.map((name) => Reflect.get(Object(entry), name)).find((value) => value !== undefined);
  const [start, end] = [get('start', 'start_offset', '0'), get('end', 'end_offset', '1')];
  if (!isOffset(start) || !isOffset(end)) return [];
  return [get('label', 'labels', '2')]
    .flat()
    .map((name) => (typeof name === 'string' || typeof name === 'number' ? labelOf(String(name)) : ''))
    .flatMap((label) => (label === '' ? [] : [{ start, end, label, text: get('text') }]));
}

/** Parses the spans of a cell as written. Returns null if the cell is not a list of spans. */
export function writtenSpans(cell: string): readonly Written[] | null {
  try {
    const list: unknown = JSON.parse(cell);
    const entries = Array.isArray(list) ? list.map(entrySpans) : [[]];
    return entries.every(({ length }) => length > 0) ? entries.flat() : null;
  } catch {
    // The parse error is discarded, because its message would quote the cell.
    return null;
  }
}

export type Remark = 'spans-overlap' | 'spans-within-words';

/** The validated spans, or an error. `wrong` is a message that continues a sentence about the row, and never quotes its text. */
type Checked = { readonly spans: readonly Span[]; readonly remarks: readonly Remark[] } | { readonly wrong: string };

/** Normalises quoted text for comparison. Label Studio writes a line break in a quote as a backslash and an n, and BRAT as a space. */
const bare = (words: string): string => words.replaceAll(/\\n|\s/g, '').normalize('NFC');

const countings = (text: string): readonly (readonly Edit[])[] => [
  invertEdits(toCodePoints(text)),
  [],
  invertEdits(countedAsOne(text, /\r\n|[\u{10000}-\u{10FFFF}]/gu)),
  invertEdits(countedAsOne(text, /\r\n/g)),
];

/** Validates a cell's spans and returns them in order, in UTF-16 units, widened to whole words and without overlaps. */
export function checkedSpans(cell: string, text: string): Checked {
  const written = writtenSpans(cell);
  if (written === null)
    return {
      wrong:
        'the spans must be a JSON list such as [{"start": 0, "end": 6, "label": "Disease"}], or [] if there are none.',
    };
  const words = wordsIn(text);
  const [starts, ends] = [new Set(words.map(({ start }) => start)), new Set(words.map(({ end }) => end))];
  const isQuoted = (span: Written): boolean =>
    typeof span.text !== 'string' || bare(span.text) === bare(text.slice(span.start, span.end));
  const fits = (span: Written): boolean => isQuoted(span) && starts.has(span.start) && ends.has(span.end);
  const hasQuotes = written.every((span) => typeof span.text === 'string');
  // If every span quotes its text, also try offsets that counted a byte order mark.
  const counted = (hasQuotes ? [0, 1] : [0]).flatMap((mark) =>
    countings(text).map((edits) =>
      written.map((span) => ({ ...span, ...moved({ start: span.start - mark, end: span.end - mark }, edits) })),
    ),
  );
  const spans =
    counted.find((all) => all.every(fits)) ?? counted.find((all) => all.every(isQuoted)) ?? counted[0] ?? [];
  const remarks = new Set<Remark>();
  const whole: Span[] = [];
  for (const [index, span] of spans.entries()) {
    const named = `the span from ${written[index]?.start} to ${written[index]?.end}`;
    if (span.start < 0 || span.end > text.length)
      return { wrong: `${named} lies outside the text, which has ${Array.from(text).length} characters.` };
    if (span.end <= span.start) return { wrong: `${named} must end after it starts.` };
    if (!isQuoted(span))
      return {
        wrong: `${named} quotes words that do not match the text at that position. Was the text changed after it was annotated?`,
      };
    const own = fits(span) ? [span] : words.filter((word) => overlap(word, span));
    const [start, end] = [own[0]?.start, own.at(-1)?.end];
    if (start === undefined || end === undefined) return { wrong: `${named} contains no words.` };
    if (start < span.start || end > span.end) remarks.add('spans-within-words');
    whole.push({ start, end, label: span.label });
  }
  const kept: Span[] = [];
  for (const span of whole.toSorted((a, b) => b.end - b.start - (a.end - a.start))) {
    const other = kept.find((longer) => overlap(longer, span));
    if (other === undefined) kept.push(span);
    else if (other.start !== span.start || other.end !== span.end || other.label !== span.label)
      remarks.add('spans-overlap');
  }
  return { spans: kept.toSorted((a, b) => a.start - b.start), remarks: [...remarks] };
}

export const overlap = (one: TextRange, other: TextRange): boolean => one.start < other.end && other.start < one.end;
