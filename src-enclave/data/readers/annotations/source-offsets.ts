// Detects the unit in which a source counts its span offsets, and converts them to code points. In a single row, a wrong unit can put a
// span on another whole word by chance, so the unit is chosen by a sample of the rows in which the units differ.

import { offsetUnits, placedSpans, type OffsetUnit } from '../../../common/schemas/tasks/spans/offset-units.ts';
import {
  isConfirmed,
  spansCell,
  writtenSpans,
  type WrittenSpan,
} from '../../../common/schemas/tasks/spans/span-cell.ts';
import { wordsIn } from '../../../common/schemas/tasks/spans/words.ts';
import { quietly, type ReadContext, type Records } from '../read-context.ts';
import type { SourceRecord } from '../source-types.ts';
import { selectedAmong } from './annotation-notes.ts';

type Read = (context: ReadContext) => Records;
type Row = { readonly column: string; readonly text: string; readonly spans: readonly WrittenSpan[] };

/** A sample ends after this many rows in which the units differ, or this many rows after the first of them. */
const [sampleRows, maxRowsAhead] = [40, 2000];

/** True if a text can tell all units apart. Other characters, such as ü, only tell bytes from the rest. */
const isDecisive = (text: string): boolean => /[\r\p{M}\u200D\u{10000}-\u{10FFFF}]/u.test(text);

/** Returns a record's text and spans. Null if it has no spans, or if all units agree on them. */
function ambiguousRow({ fields }: SourceRecord, { options }: ReadContext): Row | null {
  const [first = '', ...others] = selectedAmong([...fields.keys()], options);
  const text = fields.get(first) ?? '';
  const position = text.search(/[\r\u0080-\uFFFF]/);
  if (position === -1) return null;
  for (const column of others) {
    const cell = fields.get(column) ?? '';
    const spans = cell.trimStart().startsWith('[') ? writtenSpans(cell) : null;
    if (spans?.some(({ end }) => end > position) === true) return { column, text, spans };
  }
  return null;
}

/** Returns those of `units` that suit a row best. It returns none if most spans cut words or contradict their quotes under all of them. */
function bestUnits({ text, spans }: Row, units: readonly OffsetUnit[]): readonly OffsetUnit[] {
  const [inside, start, end] = [1, 2, 4];
  const places = new Uint8Array(text.length + 1);
  for (const word of wordsIn(text)) {
    places.fill(inside, word.start + 1, word.end);
    places[word.start] = (places[word.start] ?? 0) | start;
    places[word.end] = end;
  }
  // A span on whole words scores 2, and one that also includes white space scores 1.
  const scoreOf = (span: WrittenSpan): number => {
    const [from = inside, to = inside] = [places[span.start], places[span.end]];
    if (from === inside || to === inside || !isConfirmed(span, text)) return 0;
    return (from & start) !== 0 && (to & end) !== 0 ? 2 : 1;
  };
  const scores = units.map((unit) => placedSpans(spans, text, unit).reduce((sum, span) => sum + scoreOf(span), 0));
  const best = Math.max(...scores, spans.length);
  return units.filter((_, at) => scores[at] === best);
}

/**
 * Returns the unit that suits most sampled rows, followed by any that suit many of the rest, since a source may come from two tools.
 * @param needsDecisive Whether the sample continues until it has enough decisive rows, which may be rare.
 */
async function unitsOf(records: Records, context: ReadContext, needsDecisive: boolean): Promise<readonly OffsetUnit[]> {
  let votes: (readonly OffsetUnit[])[] = [];
  let [wanted, ahead] = [0, 0];
  for await (const record of records) {
    const row = ambiguousRow(record, context);
    const isWanted = row !== null && (!needsDecisive || isDecisive(row.text));
    if (row !== null && (isWanted || votes.length < sampleRows)) votes.push(bestUnits(row, offsetUnits));
    if (isWanted) wanted++;
    if (wanted === sampleRows || (wanted > 0 && ++ahead > maxRowsAhead)) break;
  }
  const units: OffsetUnit[] = [];
  for (let needed = Math.max(1, votes.length / 2); ; needed = Math.max(3, votes.length / 2)) {
    const counts = offsetUnits.map((unit) => votes.filter((vote) => vote.includes(unit)).length);
    const unit = offsetUnits[counts.indexOf(Math.max(...counts))];
    if (unit === undefined || Math.max(...counts) < needed) return units;
    units.push(unit);
    votes = votes.filter((vote) => !vote.includes(unit));
  }
}

/**
 * Returns the records with the offsets of the selected spans in code points. Only a task with offsets is affected.
 * @param read Reads the records from the start on every call.
 */
export const withOffsetUnit = (read: Read, context: ReadContext): Records =>
  context.options.isVerbatim === true ? converted(read, context) : read(context);

async function* converted(read: Read, context: ReadContext): Records {
  let units: readonly OffsetUnit[] | undefined;
  let isFinal = false;
  for await (const record of read(context)) {
    const isSettled: boolean = isFinal && units?.every((unit) => unit === 'code-points') === true;
    const row: Row | null = isSettled ? null : ambiguousRow(record, context);
    if (row !== null && !isFinal) {
      isFinal = isDecisive(row.text);
      if (isFinal || units === undefined) units = await unitsOf(read(quietly(context)), context, isFinal);
    }
    yield row === null ? record : inCodePoints(record, row, units ?? [], context);
  }
}

/** Spans that do not fit the unit are left as they are, so that the task's own check names them. */
function inCodePoints(
  record: SourceRecord,
  row: Row,
  units: readonly OffsetUnit[],
  { log }: ReadContext,
): SourceRecord {
  const unit = (units.length > 1 ? bestUnits(row, units)[0] : undefined) ?? units[0] ?? 'code-points';
  if (unit === 'code-points') return record;
  const spans = placedSpans(row.spans, row.text, unit);
  if (!spans.every((span) => isConfirmed(span, row.text))) return record;
  if (unit === 'bytes' || unit === 'graphemes') log.note(`offsets-${unit}`);
  return { ...record, fields: new Map(record.fields).set(row.column, spansCell(spans, row.text)) };
}
