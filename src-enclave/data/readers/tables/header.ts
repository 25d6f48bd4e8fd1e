// Finds the header row of a table, if it has one. People put titles above the header and leave some columns unnamed, and database exports
// may have no header at all.

import { findColumn } from '../column-names.ts';

/** One raw record. `line` is the line on which it ends, counted from 1, or the row number in a workbook. */
export type TableRecord = {
  readonly cells: readonly string[];
  readonly line: number;
  /** The integer that a cell stores, for those cells that display something else. */
  readonly stored?: readonly (string | undefined)[];
  /** True if the row is hidden, by a filter or manually. */
  readonly isHidden?: boolean;
};

const isNumber = /^[+-]?\d+(?:[.,]\d+)*(?:e[+-]?\d+)?%?$/i;
const isDate = /^\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}(?:[T ].*)?$/;

export const looksLikeNumber = (text: string): boolean => isNumber.test(text);
export const looksLikeDate = (text: string): boolean => isDate.test(text);

const isValue = (cell: string): boolean => isNumber.test(cell) || isDate.test(cell);

type Found = {
  /** The index of the header, or of the first data row if there is no header. */
  readonly index: number;
  readonly hasHeader: boolean;
};

const maxTitleRows = 30;

/** Returns the index of the first record that contains all these names, or -1. Only the first `maxTitleRows` records are searched. */
export const headerNaming = (records: readonly TableRecord[], named: readonly string[]): number =>
  records.slice(0, maxTitleRows).findIndex(({ cells }) => {
    const names = cells.map((cell) => cell.trim());
    const has = (name: string): boolean => findColumn(names, name) !== undefined;
    // `--label` may list several columns, and their names may be codes such as 401.9, which look like data.
    return named.every((name) => has(name) || name.split(',').every((one) => has(one.trim())));
  });

/**
 * Locates the header among a table's first records.
 * @param named Column names that the user typed. A record that contains them all is the header.
 * @param given Whether the user says that the table has a header. Null to detect it.
 */
export function findHeader(
  records: readonly TableRecord[],
  named: readonly string[] = [],
  given: boolean | null = null,
): Found {
  const rows = records.map(({ cells }) => cells.map((cell) => cell.trim()));
  if (given !== false && named.length > 0) {
    const index = headerNaming(records, named);
    if (index !== -1) return { index, hasHeader: true };
  }
  const usual = usualExtent(rows.slice(1));
  const first = rows.slice(0, maxTitleRows).findIndex((cells) => extent(cells) >= usual);
  if (first > 0) {
    const cells = rows[first] ?? [];
    const following = rows.slice(first + 1);
    if (given !== false && isNamesOf(cells, following)) return { index: first, hasHeader: true };
    const areTitles = rows.slice(0, first).every((row) => extent(row) <= 1);
    if (given !== true && areTitles && cells.some(isValue)) return { index: first, hasHeader: false };
  }
  if (given !== false && areGroups(rows[0] ?? [], rows[1] ?? []) && isNamesOf(rows[1] ?? [], rows.slice(2)))
    return { index: 1, hasHeader: true };
  return { index: 0, hasHeader: given ?? looksLikeHeader(rows[0] ?? [], rows.slice(1)) };
}

/**
 * True if `cells` is a row of merged group headings above the header, such as "Patient, , , Findings, " above "Number, Born, Sex, Report,
 * Date".
 */
function areGroups(cells: readonly string[], names: readonly string[]): boolean {
  const areNames = names.every((name) => /^\D{1,40}$/.test(name)) && new Set(names).size === names.length;
  // A cell that is merged across both rows has the same text in each.
  const areMerged = cells.some((cell, index) => cell !== '' && cell === names[index]) && cells.includes('');
  if (areNames && areMerged) return true;
  const gaps = cells.slice(0, names.length).filter((cell) => cell === '').length;
  return cells.some((cell) => cell !== '') && gaps > 1 && gaps >= names.length * 0.4 && areNames;
}

/** Returns the number of cells up to the last non-empty one. */
export function extent(cells: readonly string[]): number {
  return cells.findLastIndex((cell) => cell.trim() !== '') + 1;
}

/** Returns the most common `extent` of the rows. */
function usualExtent(rows: readonly (readonly string[])[]): number {
  const counts = new Map<number, number>();
  for (const cells of rows) counts.set(extent(cells), (counts.get(extent(cells)) ?? 0) + 1);
  const [most] = [...counts].toSorted(([left, leftCount], [right, rightCount]) =>
    leftCount === rightCount ? right - left : rightCount - leftCount,
  );
  return most?.[0] ?? 0;
}

/** True if the cells look like column names, which are short and are not numbers or dates. Empty and repeated names are tolerated. */
function looksLikeHeader(cells: readonly string[], following: readonly (readonly string[])[]): boolean {
  const isName = (cell: string): boolean => cell.length <= 120 && !isValue(cell);
  if (!cells.every(isName) && cells.filter(isName).length <= cells.length * 0.9) return false;
  // A row is data if it contains a sentence and also a value that recurs in its column.
  const isSentence = cells.some((cell) => cell.split(/\s+/).length >= 5);
  return !(isSentence && cells.some((cell, index) => cell !== '' && following.some((row) => row[index] === cell)));
}

/**
 * True if `cells` look like names for the rows below: they are short words, whereas some column below holds numbers, dates or much longer
 * text.
 */
function isNamesOf(cells: readonly string[], following: readonly (readonly string[])[]): boolean {
  if (following.length === 0 || !cells.every((cell) => cell.length <= 60 && !isValue(cell))) return false;
  return cells.some((cell, index) => {
    const values = following.map((row) => row[index] ?? '').filter((value) => value !== '');
    if (cell === '' || values.length === 0) return false;
    const length = values.reduce((sum, value) => sum + value.length, 0) / values.length;
    return values.filter(isValue).length >= values.length * 0.8 || length >= Math.max(12, 2 * cell.length);
  });
}
