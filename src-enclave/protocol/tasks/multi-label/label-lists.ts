// Parses table cells that hold several labels, in the formats that programs and people use, and detects columns of such lists.

import { labelOf } from '../../datasets/label-spelling.ts';

/** The property names under which a list entry that is an object may hold its label. */
const labelKeys = ['code', 'label', 'name', 'value', 'text', 'id'];
/** These characters always separate labels, whereas a comma may be part of a label. */
const separators = /[;|\n]/;
const commas = /[,，、]/;
/** Matches a space-separated list of codes, such as "I10 E11.9" or "4019 25000". */
const codes = /^[A-Z]{0,2}\d[\w.-]*(?: +[A-Z]{0,2}\d[\w.-]*)+$/;

function entryText(entry: unknown): string {
  if (entry === null) return '';
  if (typeof entry !== 'object') return typeof entry === 'string' ? entry : JSON.stringify(entry);
  const key = labelKeys.find((name) => Object.hasOwn(entry, name));
  return key === undefined ? JSON.stringify(entry) : entryText(Reflect.get(entry, key));
}

/** Returns the entries of a cell that holds a JSON array, or null for any other cell. */
export function jsonList(cell: string): readonly string[] | null {
  if (!cell.startsWith('[')) return null;
  try {
    const parsed: unknown = JSON.parse(cell);
    return Array.isArray(parsed) ? parsed.map(entryText) : null;
  } catch {
    return null;
  }
}

/** Parses a list in JSON, pandas (['A', 'B']), NumPy (['A' 'B']) or PostgreSQL ({A,"B, C"}) format. Returns null for any other cell. */
function bracketedList(cell: string): readonly string[] | null {
  if (!/^(?:\[[^[\]]*\]|\{[^{}]*\})$/.test(cell)) return jsonList(cell);
  const entries = cell.slice(1, -1).matchAll(/'([^']*)'|"([^"]*)"|([^\s,;][^,;]*)/g);
  return jsonList(cell) ?? Array.from(entries, ([, single, double, bare]) => single ?? double ?? bare ?? '');
}

/** Returns the labels in a cell, in their original order. */
export function labelsInCell(written: string, partsAtCommas: boolean): readonly string[] {
  const cell = written.trim();
  const pieces =
    bracketedList(cell) ?? cell.split(separators).flatMap((piece) => (partsAtCommas ? piece.split(commas) : piece));
  const [only = '', ...more] = pieces;
  const all = more.length === 0 && codes.test(cell) ? only.split(' ') : pieces;
  return all.map(labelOf).filter((label) => label !== '');
}

/** True if commas separate the labels in these cells, which is assumed if the cells contain commas but no other separator. */
export function areCommaSeparated(cells: readonly string[]): boolean {
  const plain = cells.map((cell) => cell.trim()).filter((cell) => bracketedList(cell) === null);
  return plain.some((cell) => commas.test(cell)) && !plain.some((cell) => separators.test(cell));
}

/** The maximum length of a label. Anything longer is taken to be a sentence. */
const longestLabel = 80;

/**
 * True if the distinct cells of a column are lists of labels. "Diabetes, type 1" and "Diabetes, type 2" are two classes rather than lists:
 * in real lists, many items that follow a separator in one cell come first in another.
 */
export function areLists(cells: readonly string[]): boolean {
  if (cells.every((cell) => /^-?\d+(?:[.,]\d+)?$/.test(cell.trim()))) return false;
  const hasCommas = areCommaSeparated(cells);
  const lists = cells.map((cell) => labelsInCell(cell, hasCommas));
  const later = lists.flatMap((list) => list.slice(1));
  if (later.length === 0 || lists.flat().some(({ length }) => length > longestLabel)) return false;
  if (cells.every((cell) => bracketedList(cell.trim()) !== null)) return true;
  const firsts = new Set(lists.map(([first]) => first));
  const again = later.filter((label) => firsts.has(label)).length;
  const alone = new Set(lists.flatMap((list) => (list.length === 1 ? list : [])));
  const isParted = cells.some((cell) => separators.test(cell));
  if (!isParted) return 3 * again >= later.length;
  // Semicolons rarely occur in a class name, so less evidence is needed.
  return again > 0 || lists.some(([first = '', ...more]) => more.length > 1 || (more.length > 0 && alone.has(first)));
}
