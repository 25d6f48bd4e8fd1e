// Several labels in one cell, as programs and people write them, and whether the cells of a column are such lists.

import { labelOf } from '../../datasets/label-spelling.ts';

/** What an entry of a list calls its label, where it is an object. */
const labelKeys = ['code', 'label', 'name', 'value', 'text', 'id'];
/** These part labels wherever they stand; a comma may be within one. */
const separators = /[;|\n]/;
const commas = /[,，、]/;
/** I10 E11.9, 4019 25000 */
const codes = /^[A-Z]{0,2}\d[\w.-]*(?: +[A-Z]{0,2}\d[\w.-]*)+$/;

function entryText(entry: unknown): string {
  if (entry === null) return '';
  if (typeof entry !== 'object') return typeof entry === 'string' ? entry : JSON.stringify(entry);
  const key = labelKeys.find((name) => Object.hasOwn(entry, name));
  return key === undefined ? JSON.stringify(entry) : entryText(Reflect.get(entry, key));
}

/** The entries of a JSON list; null for any other cell. */
export function jsonList(cell: string): readonly string[] | null {
  if (!cell.startsWith('[')) return null;
  try {
    const parsed: unknown = JSON.parse(cell);
    return Array.isArray(parsed) ? parsed.map(entryText) : null;
  } catch {
    return null;
  }
}

/** Also as pandas and NumPy save a list, ['A', 'B'] and ['A' 'B'], and PostgreSQL an array, {A,"B, C"}. */
function bracketedList(cell: string): readonly string[] | null {
  if (!/^(?:\[[^[\]]*\]|\{[^{}]*\})$/.test(cell)) return jsonList(cell);
  const entries = cell.slice(1, -1).matchAll(/'([^']*)'|"([^"]*)"|([^\s,;][^,;]*)/g);
  return jsonList(cell) ?? Array.from(entries, ([, single, double, bare]) => single ?? double ?? bare ?? '');
}

/** In the order of the cell. */
export function labelsInCell(written: string, partsAtCommas: boolean): readonly string[] {
  const cell = written.trim();
  const pieces =
    bracketedList(cell) ?? cell.split(separators).flatMap((piece) => (partsAtCommas ? piece.split(commas) : piece));
  const [only = '', ...more] = pieces;
  const all = more.length === 0 && codes.test(cell) ? only.split(' ') : pieces;
  return all.map(labelOf).filter((label) => label !== '');
}

/** Whether commas part the labels of these cells: they do where nothing else does. */
export function partAtCommas(cells: readonly string[]): boolean {
  const plain = cells.map((cell) => cell.trim()).filter((cell) => bracketedList(cell) === null);
  return plain.some((cell) => commas.test(cell)) && !plain.some((cell) => separators.test(cell));
}

/** Longer ones are sentences. */
const longestLabel = 80;

/**
 * Whether the different cells of a column are lists of labels. "Diabetes, type 1" and "Diabetes, type 2" are two classes: in a list,
 * much of what stands behind a separator in one cell stands first in another.
 */
export function areLists(cells: readonly string[]): boolean {
  if (cells.every((cell) => /^-?\d+(?:[.,]\d+)?$/.test(cell.trim()))) return false;
  const hasCommas = partAtCommas(cells);
  const lists = cells.map((cell) => labelsInCell(cell, hasCommas));
  const later = lists.flatMap((list) => list.slice(1));
  if (later.length === 0 || lists.flat().some(({ length }) => length > longestLabel)) return false;
  if (cells.every((cell) => bracketedList(cell.trim()) !== null)) return true;
  const firsts = new Set(lists.map(([first]) => first));
  const again = later.filter((label) => firsts.has(label)).length;
  const alone = new Set(lists.flatMap((list) => (list.length === 1 ? list : [])));
  const isParted = cells.some((cell) => separators.test(cell));
  if (!isParted) return 3 * again >= later.length;
  // Semicolons are rare in the name of a class.
  return again > 0 || lists.some(([first = '', ...more]) => more.length > 1 || (more.length > 0 && alone.has(first)));
}
