// Infers a table's layout from its first records: the header's position, the columns, and the pattern of each row's first cell. It serves
// both delimited text and workbooks.

import { nameColumns, numberedColumn, renamedNote } from '../column-names.ts';
import { extent, findHeader, type TableRecord } from './header.ts';
import { isPageLine } from './page-lines.ts';
import { checkColumnCount } from '../source-failure.ts';
import type { ReadOptions, SourceNote } from '../source-types.ts';
import { noteOf } from '../../../common/i18n/note-messages.ts';
import { consentHeadingOf } from '../../../common/schemas/datasets/consent-headings.ts';

/** A lone cell at the left is a title, unless it is a plain heading of consent. */
const isTitle = (cells: readonly string[]): boolean =>
  extent(cells) <= 1 && (consentHeadingOf(cells[0] ?? '') ?? 'unclear') === 'unclear';

/**
 * Finds the group headings above a table's header, such as "Consent" above "Research" and "Contact". A merged cell has its text only in
 * its first column, so a group is taken to reach to the next one. That may be too far, so a group may only raise a question.
 * @param records The table's records up to and including its header.
 * @returns The group heading of each column that has one.
 */
function groupHeadings(records: readonly TableRecord[], columns: readonly string[]): ReadonlyMap<string, string> {
  const first = records.findLastIndex(
    ({ cells, line }, at) => at < records.length - 1 && (isTitle(cells) || records[at + 1]?.line !== line + 1),
  );
  const rows = records.slice(first + 1, -1).map(({ cells }) => cells.map((cell) => cell.trim()));
  return new Map(
    columns.flatMap((column, at) => {
      const above = rows.map((cells) => cells.slice(0, at + 1).findLast((cell) => cell !== '') ?? column);
      // A cell that is merged down into the header has the column's own name.
      const group = [...new Set(above)].filter((cell) => cell !== column).join(' / ');
      return group === '' ? [] : [[column, group] as const];
    }),
  );
}

export type TableLayout = {
  readonly hasHeader: boolean;
  /** The line of the header, or of the first row if there is no header. Earlier records are not rows. */
  readonly startLine: number;
  readonly columns: readonly string[];
  /** The heading above each column's name, if the header has several rows. */
  readonly groups?: ReadonlyMap<string, string>;
  /** Matches the first cell of each row, if those cells are nearly unique. Null if they have no such pattern. */
  readonly key: RegExp | null;
  /** Like `key`, but also if the values repeat, as patient IDs and wards do. */
  readonly begins: RegExp | null;
};

/**
 * Infers the layout from a table's first records. `name` is the file name for messages.
 * @throws Failure data-invalid if there are too many columns.
 */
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
  const groups = groupHeadings(hasHeader ? records.slice(0, index + 1) : [], names);
  return { hasHeader, startLine, columns: names, ...(groups.size > 0 && { groups }), ...keysOf(rows, header), notes };
}

function columnsOf(header: readonly string[] | null, rows: readonly (readonly string[])[]) {
  const widest = Math.max(0, ...rows.slice(0, 1000).map(extent));
  if (header === null)
    return { names: Array.from({ length: Math.max(1, widest) }, (_, index) => numberedColumn(index)), renamed: 0 };
  // Laboratory systems end each line with a delimiter, so trailing columns without a name or values are dropped.
  const cells = header.slice(0, Math.max(1, extent(header), Math.min(header.length, widest)));
  // R writes a first column of row numbers that has no name, so rows have one cell more than the header. If the first header name suggests
  // an ID, the numbers may instead be that ID, and the extra cell may come from a decimal comma.
  const isNumbered = /^(?:\w*(?:id|nr|no|num|number|nummer|key|index)|n°|nº|#)\.?$/i.test(header[0]?.trim() ?? '');
  const hasRowNumbers =
    rows.length > 0 &&
    !(isNumbered && rows.some((row) => /\s/.test(row[1]?.trim() ?? ''))) &&
    rows.every((row, index) => row.length === header.length + 1 && row[0] === String(index + 1)) &&
    rows.some((row) => row.at(-1) !== '');
  return nameColumns(hasRowNumbers ? ['', ...cells] : cells);
}

/** The candidate patterns for first cells: numbers, words that contain a digit, and single words. */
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
  // A short line may be a separator or a footer, so only complete rows are used if there are enough.
  const cells = (whole.length > 1 ? whole : rows).map((row) => (row[0] ?? '').trim());
  if (cells.length < 2) return { key: null, begins: null };
  const found = patternOf(cells);
  const key = new Set(cells).size < cells.length * 0.8 ? null : found;
  return { key, begins: found ?? (header !== null && widest < header.length ? beginOfTorn(rows) : null) };
}

/**
 * Finds the pattern of first cells if no row is complete. Each row may have been split in two by a line break in its text, so that every
 * other line starts like a row.
 */
function beginOfTorn(rows: readonly (readonly string[])[]): RegExp | null {
  const cells = rows.filter(({ length }) => length > 1).map((row) => (row[0] ?? '').trim());
  const [begins, ends] = [0, 1].map((rest) => cells.filter((_, index) => index % 2 === rest));
  const pattern = patternOf(begins ?? []);
  const isOfBoth =
    pattern !== null && (ends ?? []).filter((cell) => pattern.test(cell)).length * 2 > (ends ?? []).length;
  return cells.length < 4 || isOfBoth ? null : pattern;
}
