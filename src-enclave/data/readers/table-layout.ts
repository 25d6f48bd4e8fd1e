// Where the names of a table's columns are, which columns it has, and what its rows look like: told from its first records, whether
// they come from delimited text or from a workbook.

import { nameColumns, numberedColumn, renamedNote } from './column-names.ts';
import { extent, findHeader, type TableRecord } from './header.ts';
import { isPageLine } from './page-lines.ts';
import { checkColumnCount } from './source-failure.ts';
import type { ReadOptions, SourceNote } from './source-types.ts';
import { noteOf } from '../../protocol/words/note-words.ts';

export type TableLayout = {
  readonly hasHeader: boolean;
  /** Of the record with the names, or without them of the first row. What ends before is no row. */
  readonly startLine: number;
  readonly columns: readonly string[];
  /** What the first cell of each row looks like, which hardly comes twice; null where that says nothing. */
  readonly key: RegExp | null;
  /** The same, though it may come again: of patients, wards. */
  readonly begins: RegExp | null;
};

/** `records` are the first of the table. `name` is for messages. Throws Failure `data-invalid` for too many columns. */
export function layOutTable(
  records: readonly TableRecord[],
  { hasHeader: given, named }: Pick<ReadOptions, 'hasHeader' | 'named'>,
  name: string,
): TableLayout & { readonly notes: readonly SourceNote[] } {
  const { index, hasHeader } = findHeader(records, named, given ?? null);
  const rows = records.slice(index + (hasHeader ? 1 : 0)).map(({ cells }) => cells);
  const header = hasHeader ? (records[index]?.cells ?? []) : null;
  const startLine = records[index]?.line ?? 1;
  checkColumnCount(name, startLine, header?.length ?? rows[0]?.length ?? 0);
  const { names, renamed } = columnsOf(header, rows);
  const notes: SourceNote[] = [];
  if (index > 0) notes.push(noteOf('title-rows', { line: startLine }));
  if (!hasHeader && given === undefined) notes.push(noteOf('no-header'));
  if (renamed > 0) notes.push(renamedNote(renamed));
  return { hasHeader, startLine, columns: names, ...keysOf(rows, header), notes };
}

function columnsOf(header: readonly string[] | null, rows: readonly (readonly string[])[]) {
  const widest = Math.max(0, ...rows.slice(0, 1000).map(extent));
  if (header === null)
    return { names: Array.from({ length: Math.max(1, widest) }, (_, index) => numberedColumn(index)), renamed: 0 };
  // Laboratory systems end each line with a delimiter: what has neither name nor value is no column.
  const cells = header.slice(0, Math.max(1, extent(header), Math.min(header.length, widest)));
  // R writes the numbers of the rows, and no name above them.
  // A number called so is a column by itself: then a decimal comma may have made the cell too many.
  const isNumbered = /^(?:\w*(?:id|nr|no|num|number|nummer|key|index)|n°|nº|#)\.?$/i.test(header[0]?.trim() ?? '');
  const hasRowNumbers =
    rows.length > 0 &&
    !(isNumbered && rows.some((row) => /\s/.test(row[1]?.trim() ?? ''))) &&
    rows.every((row, index) => row.length === header.length + 1 && row[0] === String(index + 1)) &&
    rows.some((row) => row.at(-1) !== '');
  return nameColumns(hasRowNumbers ? ['', ...cells] : cells);
}

/** Numbers, words with a number in them, or words: what nearly all first cells are. */
const patterns = [/^\d+$/, /^(?=.*\d)\S{1,40}$/, /^\S{1,40}$/] as const;

const patternOf = (cells: readonly string[]): RegExp | null =>
  patterns.find((pattern) => cells.filter((cell) => pattern.test(cell)).length >= cells.length * 0.9) ?? null;

function keysOf(
  all: readonly (readonly string[])[],
  header: readonly string[] | null,
): Pick<TableLayout, 'key' | 'begins'> {
  const rows = all.slice(0, 500);
  const widest = Math.max(0, ...rows.map(({ length }) => length));
  const isLine = (row: readonly string[]): boolean =>
    (widest > 2 && row.filter((cell) => cell.trim() !== '').length < 2) ||
    isPageLine(row, { columns: header ?? row, key: null }) ||
    (header !== null && row.join('\n') === header.join('\n'));
  const whole = rows.filter((row) => row.length === widest && !isLine(row));
  // A line that ends early may be a rule or a footer: it says nothing where others are whole.
  const cells = (whole.length > 1 ? whole : rows).map((row) => (row[0] ?? '').trim());
  if (cells.length < 2) return { key: null, begins: null };
  const found = patternOf(cells);
  const key = new Set(cells).size < cells.length * 0.8 ? null : found;
  return { key, begins: found ?? (header !== null && widest < header.length ? beginOfTorn(rows) : null) };
}

/** Where no row is whole, each may be torn in two by a line break in its text: then every other one begins as a row does. */
function beginOfTorn(rows: readonly (readonly string[])[]): RegExp | null {
  const cells = rows.filter(({ length }) => length > 1).map((row) => (row[0] ?? '').trim());
  const [begins, ends] = [0, 1].map((rest) => cells.filter((_, index) => index % 2 === rest));
  const pattern = patternOf(begins ?? []);
  const isOfBoth =
    pattern !== null && (ends ?? []).filter((cell) => pattern.test(cell)).length * 2 > (ends ?? []).length;
  return cells.length < 4 || isOfBoth ? null : pattern;
}
