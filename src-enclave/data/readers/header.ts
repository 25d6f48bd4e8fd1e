// Which record of a table holds the names of its columns, if any. People put titles above them and leave names out; databases
// write none at all.

import { findColumn } from './column-names.ts';

/** `line` counts from 1 and is where the record ends; in a workbook, the number of the row. */
export type TableRecord = {
  readonly cells: readonly string[];
  readonly line: number;
  /** In the places of cells that show something else: the whole number that they store. */
  readonly stored?: readonly (string | undefined)[];
  /** By a filter, or by hand. */
  readonly isHidden?: boolean;
};

const isNumber = /^[+-]?\d+(?:[.,]\d+)*(?:e[+-]?\d+)?%?$/i;
const isDate = /^\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}(?:[T ].*)?$/;

export const looksLikeNumber = (text: string): boolean => isNumber.test(text);
export const looksLikeDate = (text: string): boolean => isDate.test(text);

const isValue = (cell: string): boolean => isNumber.test(cell) || isDate.test(cell);

type Found = {
  /** Of the record with the names, or without them of the first row. */
  readonly index: number;
  readonly hasHeader: boolean;
};

const mostTitles = 30;

/** The record that holds all these names, among those where titles are looked for; -1 where none does. */
export const headerNaming = (records: readonly TableRecord[], named: readonly string[]): number =>
  records.slice(0, mostTitles).findIndex(({ cells }) => {
    const names = cells.map((cell) => cell.trim());
    return named.every((name) => findColumn(names, name) !== undefined);
  });

/**
 * @param named Names that a person typed: where a record holds them all, it is the header.
 * @param given What a person says about the first row; null: to be found out.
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
  const first = rows.slice(0, mostTitles).findIndex((cells) => extent(cells) >= usual);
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

/** A line of merged cells over the names: "Patient, , , Findings, " above "Number, Born, Sex, Report, Date". */
function areGroups(cells: readonly string[], names: readonly string[]): boolean {
  const areNames = names.every((name) => /^\D{1,40}$/.test(name)) && new Set(names).size === names.length;
  // What is merged over both lines shows in both.
  const areMerged = cells.some((cell, index) => cell !== '' && cell === names[index]) && cells.includes('');
  if (areNames && areMerged) return true;
  const gaps = cells.slice(0, names.length).filter((cell) => cell === '').length;
  return cells.some((cell) => cell !== '') && gaps > 1 && gaps >= names.length * 0.4 && areNames;
}

/** How many cells there are up to the last one that holds something. */
export function extent(cells: readonly string[]): number {
  return cells.findLastIndex((cell) => cell.trim() !== '') + 1;
}

/** That of most rows. */
function usualExtent(rows: readonly (readonly string[])[]): number {
  const counts = new Map<number, number>();
  for (const cells of rows) counts.set(extent(cells), (counts.get(extent(cells)) ?? 0) + 1);
  const [most] = [...counts].toSorted(([left, leftCount], [right, rightCount]) =>
    leftCount === rightCount ? right - left : rightCount - leftCount,
  );
  return most?.[0] ?? 0;
}

/** Names are short, no numbers and no dates. Empty and repeated ones are a header's own fault. */
function looksLikeHeader(cells: readonly string[], following: readonly (readonly string[])[]): boolean {
  const isName = (cell: string): boolean => cell.length <= 120 && !isValue(cell);
  if (!cells.every(isName) && cells.filter(isName).length <= cells.length * 0.9) return false;
  // A sentence, beside a word that comes again in its column, is a row.
  const isSentence = cells.some((cell) => cell.split(/\s+/).length >= 5);
  return !(isSentence && cells.some((cell, index) => cell !== '' && following.some((row) => row[index] === cell)));
}

/** Whether `cells` name the columns of the rows below: unlike these, they are short words, not values. */
function isNamesOf(cells: readonly string[], following: readonly (readonly string[])[]): boolean {
  if (following.length === 0 || !cells.every((cell) => cell.length <= 60 && !isValue(cell))) return false;
  return cells.some((cell, index) => {
    const values = following.map((row) => row[index] ?? '').filter((value) => value !== '');
    if (cell === '' || values.length === 0) return false;
    const length = values.reduce((sum, value) => sum + value.length, 0) / values.length;
    return values.filter(isValue).length >= values.length * 0.8 || length >= Math.max(12, 2 * cell.length);
  });
}
