// Parses table cells that hold several labels, in the formats that programs and people use, and detects columns of such lists.

import { labelOf } from '../../datasets/label-spelling.ts';
import { valueKey } from './label-values.ts';
import { hasListSyntax, listEntries, spacedCodes } from './list-syntax.ts';

/** These characters always separate labels, whereas a comma or `#` may be part of a label. */
const separators = /[;；|\n]/;
const commas = /[,，、]/;
/** doccano joins a row's labels with `#` (`JoinedCategoryFormatter`). In "#NOF" or "rib #", the sign means a fracture. */
const hashes = /(?<=\S)#(?=\S)/;
/** A code that a spreadsheet wrote with a decimal comma, such as 250,00 or E11,9. */
const decimalCode = /^(?:[A-Z]\d\d|\d{3}),\d{1,2}$/;
const spacedValues = /^(?:-?\d|true|false)(?:\s+(?:-?\d|true|false))+$/i;

/** Returns the strings of a JSON array of strings, such as a stored outcome, or null for any other cell. */
export function jsonList(cell: string): readonly string[] | null {
  if (!cell.startsWith('["') && cell !== '[]') return null;
  try {
    const parsed: unknown = JSON.parse(cell);
    return Array.isArray(parsed) && parsed.every((entry) => typeof entry === 'string') ? parsed : null;
  } catch {
    return null;
  }
}

/** Returns the entries of a cell in list syntax, or null for any other cell. */
export const bracketedList = (cell: string): readonly string[] | null => jsonList(cell) ?? listEntries(cell);

const cleaned = (entries: readonly string[]): readonly string[] => entries.map(labelOf).filter((label) => label !== '');

function splitCell(cell: string, partsAtCommas: boolean, partsAtHashes: boolean): readonly string[] {
  if (spacedCodes.test(cell) || spacedValues.test(cell)) return cell.split(/\s+/);
  const further = partsAtHashes ? hashes : partsAtCommas ? commas : null;
  return cell.split(separators).flatMap((piece) => (further === null ? piece : piece.split(further)));
}

/** Returns the labels in a cell, in their original order. */
export function labelsInCell(written: string, partsAtCommas: boolean, partsAtHashes = false): readonly string[] {
  const cell = written.trim();
  return cleaned(bracketedList(cell) ?? splitCell(cell, partsAtCommas, partsAtHashes));
}

const plainCells = (cells: readonly string[]): readonly string[] =>
  [...new Set(cells)].map((cell) => cell.trim()).filter((cell) => bracketedList(cell) === null);

/** True if `#` separates the labels in these cells: no other separator occurs, and some part also occurs alone or in another position. */
export function areHashSeparated(cells: readonly string[]): boolean {
  const plain = plainCells(cells);
  if (plain.some((cell) => separators.test(cell))) return false;
  const lists = plain.map((cell) => cell.split(hashes));
  const firsts = new Set(lists.map(([first]) => first));
  const alone = new Set(lists.filter((list) => list.length === 1).flat());
  return lists.some(
    ([first = '', ...more]) =>
      more.some((part) => firsts.has(part)) || (alone.has(first) && more.some((part) => !/^\d{1,2}$/.test(part))),
  );
}

/** True if commas separate the labels in these cells, which is assumed if the cells contain commas but no other separator. */
export function areCommaSeparated(cells: readonly string[]): boolean {
  const plain = plainCells(cells);
  return (
    plain.some((cell) => commas.test(cell) && !decimalCode.test(cell)) &&
    !plain.some((cell) => separators.test(cell)) &&
    !areHashSeparated(plain)
  );
}

/** Returns the labels in each cell of a column, with the separator that the column uses. */
export function listsOf(cells: readonly string[]): readonly (readonly string[])[] {
  const [hasCommas, hasHashes] = [areCommaSeparated(cells), areHashSeparated(cells)];
  return cells.map((cell) => labelsInCell(cell, hasCommas, hasHashes));
}

/** Splits a string of bits such as `1001` into its positions, and returns any other list unchanged. */
export const withBitsApart = (list: readonly string[]): readonly string[] =>
  list.length === 1 && /^[01]+$/.test(list[0] ?? '') ? (list[0] ?? '').split('') : list;

/**
 * Returns the length of the lists if they are multi-hot vectors, which have one position for each label, and otherwise null. A vector
 * repeats its few values, whereas a list of label numbers names each number once.
 */
export function vectorLength(written: readonly (readonly string[])[]): number | null {
  const filled = written.filter((list) => list.length > 0);
  const areBits = filled.every((list) => /^[01]+$/.test(list.join())) && filled.some(([bits = '']) => bits.length > 2);
  const lists = (areBits ? filled.map(withBitsApart) : filled)
    .map((list) => list.map(valueKey))
    .filter(
      (list) => list.length > 1 && list.every((value) => /^(?:-?\d|-100|true|false|yes|no|[ynutf])$/.test(value)),
    );
  if (2 * lists.length <= filled.length) return null;
  const repeating = lists.filter((list) => new Set(list).size < list.length).length;
  const lengths = lists.map((list) => list.length).toSorted((a, b) => a - b);
  const isEven = lists.length === filled.length && lengths[0] === lengths.at(-1);
  const isVector = 2 * repeating > lists.length || (isEven && new Set(lists.flat()).size <= (repeating > 0 ? 3 : 2));
  return isVector ? (lengths[lengths.length >> 1] ?? null) : null;
}

/** Returns the names of a vector's labels if the user gives none. They sort in the order of their positions. */
export const positionNames = (length: number): readonly string[] =>
  Array.from({ length }, (_, at) => `label_${String(at + 1).padStart(String(length).length, '0')}`);

/** The maximum length of a label. Anything longer is taken to be a sentence. */
const longestLabel = 80;

/**
 * True if the distinct cells of a column are lists of labels. "Diabetes, type 1" and "Diabetes, type 2" are two classes rather than lists:
 * in real lists, many items that follow a separator in one cell come first in another.
 */
export function areLists(cells: readonly string[]): boolean {
  if (cells.every((cell) => /^-?\d+(?:[.,]\d+)?$/.test(cell.trim()))) return false;
  // Intervals such as "(0, 5)" are classes, although they have the syntax of tuples.
  if (cells.every((cell) => /^\(-?[\d.]+, ?-?[\d.]+\)$/.test(cell.trim()))) return false;
  const lists = listsOf(cells);
  const later = lists.flatMap((list) => list.slice(1));
  if (later.length === 0 || lists.flat().some(({ length }) => length > longestLabel)) return false;
  const several = cells.filter((_, at) => (lists[at]?.length ?? 0) > 1).map((cell) => cell.trim());
  if (several.every((cell) => bracketedList(cell) !== null && !/^\(-?\d/.test(cell)) || areHashSeparated(cells))
    return true;
  const firsts = new Set(lists.map(([first]) => first));
  const again = later.filter((label) => firsts.has(label)).length;
  const alone = new Set(lists.flatMap((list) => (list.length === 1 ? list : [])));
  const isParted = cells.some((cell) => separators.test(cell));
  if (!isParted) return 3 * again >= later.length;
  // Semicolons rarely occur in a class name, so less evidence is needed.
  return again > 0 || lists.some(([first = '', ...more]) => more.length > 1 || (more.length > 0 && alone.has(first)));
}

/** Returns the class in a cell. Annotation tools export a single choice as a list with one entry. */
export function classInCell(written: string): string {
  const cell = written.trim();
  // A word or a range in square brackets, such as "[NEG]" or "[70-80]", is a class name.
  const isName = /^\[(?:\p{L}|[<>≤≥]|[\d.]+ ?[-–+])[^'"]*\]$/u.test(cell) && !/^\[(?:true|false|null)\]$/.test(cell);
  const list = isName ? null : bracketedList(cell);
  return labelOf(list === null || list.length > 1 ? cell : (list[0] ?? ''));
}

/** True if the classes that `classInCell` returned are really lists, whether complete or damaged. */
export const areListClasses = (classes: readonly string[]): boolean => areLists(classes) || classes.some(hasListSyntax);
