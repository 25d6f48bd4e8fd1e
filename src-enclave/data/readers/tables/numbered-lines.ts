// Reassembles texts that a database stores as numbered rows: Epic's Clarity and EHI exports have NOTE_CSN_ID and LINE, and Cerner has
// EVENT_ID and BLOB_SEQ_NUM. The pieces can come in any order if the query had no ORDER BY. Rows that differ in more than their text, such
// as sentences with a label each, are not joined.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { findColumn, isLineColumn } from '../column-names.ts';
import { maximumLineBytes } from '../limits.ts';
import type { ReadContext, Records } from '../read-context.ts';
import type { SourceRecord } from '../source-types.ts';
import { TextStore } from '../clinical/text-store.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';

type Lines = {
  readonly line: string;
  readonly text: string;
  /** The columns that together identify a text. */
  readonly key: readonly string[];
  /** The columns that must be equal in all pieces of a text, where they are not empty. */
  readonly others: readonly string[];
  readonly firstLine: number;
  /** The length of the longest piece. `isFixed` is true if texts are cut at exactly this length, even within a word. */
  readonly width: number;
  readonly isFixed: boolean;
};

const textId =
  /(?:note|csn|doc|dok|report|order|proc|text|letter|result|event|befund|brief|message|comment|accession).*(?:id|key|nr|no|num|nbr|number|nummer)$|^contact_date_real$|^accession$/i;
const rowId = /^(?:id|index|column 1|unnamed: 0|.*(?:row|line)[_ ]?(?:id|key))$/i;
const isEmpty = (value: string): boolean => /^\s*(?:NULL|\\N)?$/.test(value);
const valueIn = ({ fields }: SourceRecord, column: string): string => fields.get(column) ?? '';

/** Returns a piece's number. A row without one is a whole text and counts as the first piece. */
function numberOf(record: SourceRecord, { line, firstLine }: Pick<Lines, 'line' | 'firstLine'>): number {
  const value = valueIn(record, line);
  return isEmpty(value) ? firstLine : Number(value);
}

/** Returns the key of the text that a row belongs to. Null if all its key columns are empty. */
function keyOf(record: SourceRecord, { key }: Pick<Lines, 'key'>): string | null {
  const values = key.map((column) => valueIn(record, column));
  return values.every(isEmpty) ? null : JSON.stringify(values);
}

const differsIn = (pieces: readonly SourceRecord[], column: string): boolean =>
  new Set(pieces.map((piece) => valueIn(piece, column)).filter((value) => !isEmpty(value))).size > 1;

/**
 * Detects how a table's texts are split into numbered rows. Null if they are not.
 * @throws Failure option-invalid if the user selected the column of piece numbers.
 */
export async function linesIn(
  columns: readonly string[],
  sample: () => Promise<readonly SourceRecord[]>,
  { log, options }: ReadContext,
): Promise<Lines | null> {
  for (const line of columns.filter(isLineColumn).slice(0, 5)) {
    const found = judge(line, columns, await sample());
    if (found === null) continue;
    if (typeof found === 'string') {
      log.tell(
        noteOf(
          'lines-apart',
          { column: found },
          `The parts are numbered in the column ${line}. To join them, export the table without the column ${found}.`,
        ),
      );
      return null;
    }
    if ([...(options.named ?? []), ...(options.columns ?? [])].some((name) => findColumn(columns, name) === line))
      throw failureFor('option-invalid', 'lineColumn', { column: line });
    return found;
  }
  return null;
}

/**
 * Tests whether `line` numbers the pieces of texts. Returns the layout if it does and null if not, or a column's name if only that column's
 * varying values prevent joining.
 */
function judge(line: string, columns: readonly string[], sample: readonly SourceRecord[]): Lines | string | null {
  const lengthOf = (column: string): number => sample.reduce((sum, row) => sum + valueIn(row, column).length, 0);
  const rest = columns.filter((column) => column !== line);
  const [text] = rest.map((name) => ({ name, length: lengthOf(name) })).toSorted((a, b) => b.length - a.length);
  const numbers = sample.map((row) => numberOf(row, { line, firstLine: 1 }));
  if (text === undefined || text.length < 10 * sample.length || !numbers.every(Number.isSafeInteger)) return null;
  const besides = rest.filter((column) => column !== text.name);
  const ids = besides.filter((column) => textId.test(column) && !rowId.test(column));
  const isPerRow = (column: string): boolean =>
    rowId.test(column) && new Set(sample.map((row) => valueIn(row, column))).size === sample.length;
  const others = besides.filter((column) => !isPerRow(column));
  const found = {
    line,
    text: text.name,
    key: ids.length > 0 ? ids : others,
    others,
    firstLine: numbers.includes(0) ? 0 : 1,
  };
  const texts = [...Map.groupBy(sample, (row) => keyOf(row, found) ?? row).values()]
    .map((pieces) => pieces.toSorted((a, b) => numberOf(a, found) - numberOf(b, found)))
    .filter((pieces) => differsIn(pieces, line));
  const seams = texts.flatMap((pieces) => {
    const all = pieces.map((piece) => valueIn(piece, text.name));
    return all.slice(1).map((after, at) => ({ before: all[at] ?? '', after }));
  });
  const width = Math.max(...sample.map((row) => valueIn(row, text.name).length));
  const asLong = (length: number): number => sample.filter((row) => valueIn(row, text.name).length === length).length;
  // Texts were cut at a fixed width if pieces of the maximum length dominate. If they were cut between words, pieces one character shorter
  // would be just as frequent.
  const isFixed =
    seams.filter(({ before }) => before.length === width).length > Math.max(1, seams.length / 2) ||
    (ids.length > 0 && width >= 100 && asLong(width) > 10 + 3 * asLong(width - 1));
  const lines = { ...found, width, isFixed };
  // In a large unsorted table, the sample may contain no two pieces of the same text.
  if (texts.length === 0) return ids.length > 0 && /LINE|line./.test(line) && sample.length >= 400 ? lines : null;
  // Without a text ID column, the line numbers could instead enumerate diagnoses or therapies, so the texts themselves must show signs of
  // being cut.
  const cut = seams.filter(({ before, after }) => /\s$/.test(before) || /^[\s\p{Ll}]/u.test(after));
  if (ids.length === 0) return isFixed || (width >= 60 && cut.length >= seams.length * 0.3) ? lines : null;
  const varying = others.find(
    (column) => texts.filter((pieces) => differsIn(pieces, column)).length > texts.length / 20,
  );
  return varying ?? lines;
}

type Run = { readonly key: string | null; readonly pieces: readonly SourceRecord[] };

/** Yields each run of consecutive rows of one text. An overlong run keeps only enough pieces to show that it is too long. */
async function* runsOf(records: Records, lines: Lines): AsyncGenerator<Run, void, undefined> {
  let run: { readonly key: string | null; readonly pieces: SourceRecord[]; length: number } | null = null;
  for await (const record of records) {
    const key = keyOf(record, lines);
    if (run !== null && (key === null || key !== run.key)) {
      yield run;
      run = null;
    }
    run ??= { key, pieces: [], length: 0 };
    if (run.length <= maximumLineBytes) run.pieces.push(record);
    run.length += weightOf(record, lines);
  }
  if (run !== null) yield run;
}

/** Estimates a piece's memory use, with a fixed overhead so that empty pieces count too. */
const weightOf = (piece: SourceRecord, { text }: Lines): number => valueIn(piece, text).length + 100;

/**
 * Yields one row for each text, at the position of its first piece.
 * @param again A second iteration of the same rows. It is read first, to collect the pieces that are separated from their first piece;
 * these wait in an encrypted file.
 */
export async function* joinLines(records: Records, again: Records, lines: Lines, context: ReadContext): Records {
  const isStray = ({ key, pieces }: Run): boolean =>
    key !== null && !pieces.some((piece) => numberOf(piece, lines) === lines.firstLine);
  const store = new TextStore();
  const strays = new Map<string | null, number[]>();
  const takeStrays = (key: string | null): readonly SourceRecord[] => {
    const taken: SourceRecord[] = [];
    let length = 0;
    for (const number of strays.get(key) ?? []) {
      const [file, line, fields]: Stored = JSON.parse(store.get(number) ?? '');
      const piece = { file, line, fields: new Map(fields) };
      taken.push(piece);
      length += weightOf(piece, lines);
      if (length > maximumLineBytes) break;
    }
    strays.delete(key);
    return taken;
  };
  try {
    for await (const run of runsOf(again, lines))
      for (const { file, line, fields } of isStray(run) ? run.pieces : []) {
        const numbers = strays.get(run.key) ?? [];
        numbers.push(store.add(JSON.stringify([file, line, [...fields]] satisfies Stored)));
        strays.set(run.key, numbers);
      }
    for await (const run of runsOf(records, lines))
      if (!isStray(run)) yield* joined([...run.pieces, ...takeStrays(run.key)], lines, context);
    for (const key of strays.keys()) yield* joined(takeStrays(key), lines, context);
  } finally {
    store.close();
  }
}

type Stored = readonly [file: string, line: number, fields: readonly (readonly [string, string])[]];

/** Joins the pieces of one text into a row. If they contradict each other or are too long, it logs that and returns no row. */
function joined(
  given: readonly SourceRecord[],
  lines: Lines,
  { log, sampleBytes }: ReadContext,
): readonly SourceRecord[] {
  const byNumber = [...Map.groupBy(given, (piece) => numberOf(piece, lines))].toSorted(([a], [b]) => a - b);
  const pieces = byNumber.flatMap(([, same]) => same.slice(0, 1));
  const [first] = pieces;
  if (first === undefined) return [];
  const isTooLong = given.reduce((sum, piece) => sum + weightOf(piece, lines), 0) > maximumLineBytes;
  const isTwice = byNumber.some(
    ([number, same]) => Number.isNaN(number) || (same.length > 1 && differsIn(same, lines.text)),
  );
  const differing = isTwice ? lines.text : lines.others.find((column) => given.length > 1 && differsIn(given, column));
  if (isTooLong)
    log.reject(
      first.file,
      first.line,
      'too-long',
      'the numbered parts of this text together exceed the size limit for a row.',
    );
  else if (differing !== undefined)
    log.reject(
      first.file,
      first.line,
      'repeated-id',
      `the numbered parts of this text have conflicting values in the column ${differing}. Export each part only once.`,
    );
  if (isTooLong || differing !== undefined) return [];
  const fields = new Map(first.fields);
  fields.delete(lines.line);
  for (const piece of pieces.slice(1))
    for (const column of lines.others)
      if (isEmpty(fields.get(column) ?? '')) fields.set(column, valueIn(piece, column));
  if (pieces.length > 1) {
    const texts = pieces.map((piece) => valueIn(piece, lines.text).replace(/^(?:NULL|\\N)$/, ''));
    fields.set(
      lines.text,
      texts.map((text, at) => (at === 0 ? text : seam(texts[at - 1] ?? '', text, lines) + text)).join(''),
    );
    log.note('lines-joined', 1, `The parts are numbered in the column ${lines.line}.`);
  }
  if (byNumber.some(([number], at) => number !== lines.firstLine + at) && !Number.isFinite(sampleBytes))
    log.note('lines-missing');
  return [{ ...first, fields }];
}

/** Returns the separator to insert between two pieces, because exports trim the space or line break at which they cut. */
function seam(before: string, after: string, { width, isFixed }: Lines): string {
  if (/\s$/.test(before.slice(-1)) || /^\s/.test(after) || (isFixed && before.length >= width)) return '';
  return before !== '' && (/^\p{Ll}/u.test(after) || (width > 200 && before.length > width * 0.9)) ? ' ' : '\n';
}
