// Computes statistics for the columns of a sample: how many cells are filled, their type, the number of distinct values and the average
// length. It reports counts only, never values.

import { areLists, listsOf, vectorLength } from '../../common/schemas/tasks/multi-label/label-lists.ts';
import { writtenSpans } from '../../common/schemas/tasks/spans/span-cell.ts';
import { looksLikeDate, looksLikeNumber } from './tables/header.ts';
import type { ColumnType, SourceColumn } from './source-types.ts';

type Seen = {
  filled: number;
  numbers: number;
  dates: number;
  booleans: number;
  lists: number;
  hasSpans: boolean;
  characters: number;
  readonly hashes: Set<number>;
  /** The first cells, kept to test whether they are lists of labels. */
  readonly cells: string[];
};

const booleans = new Set(['true', 'false', 'yes', 'no', 'y', 'n', 't', 'f']);

export class ColumnStats {
  readonly #columns = new Map<string, Seen>();

  add(fields: ReadonlyMap<string, string>): void {
    for (const [name, value] of fields) {
      const seen = this.#columns.get(name) ?? {
        filled: 0,
        numbers: 0,
        dates: 0,
        booleans: 0,
        lists: 0,
        hasSpans: false,
        characters: 0,
        hashes: new Set<number>(),
        cells: [],
      };
      this.#columns.set(name, seen);
      const text = value.length > 40 ? '' : value.trim();
      if (value.trim() === '') continue;
      seen.filled++;
      seen.characters += value.length;
      if (seen.cells.length < 500 && value.length <= 1000) seen.cells.push(value);
      seen.hasSpans ||= /^\[\s*[[{]/.test(value) && writtenSpans(value) !== null;
      seen.hashes.add(hashOf(value));
      if (/^\[\s*(?:[[\]{"'\d-]|true|false|null)/.test(value) && value.endsWith(']')) seen.lists++;
      else if (looksLikeDate(text)) seen.dates++;
      else if (looksLikeNumber(text)) seen.numbers++;
      else if (booleans.has(text.toLowerCase())) seen.booleans++;
    }
  }

  columns(): readonly SourceColumn[] {
    return [...this.#columns].map(([name, seen]) => ({
      name,
      examples: seen.filled,
      type: typeOf(seen),
      distinct: seen.hashes.size,
      averageCharacters: seen.filled === 0 ? 0 : Math.round(seen.characters / seen.filled),
      ...(seen.hasSpans ? { hasSpans: true } : listedIn(seen)),
    }));
  }
}

/**
 * Returns the number of distinct labels if the column holds lists of labels. Lists whose entries rarely repeat are words or measurements
 * instead, and lists with offsets are spans.
 */
function listedIn(seen: Seen): Pick<SourceColumn, 'listed' | 'positions'> {
  const { cells, characters, filled } = seen;
  const isShort = characters < 300 * filled && !cells.some((cell) => /"start|\[\s*\[/.test(cell));
  if (!isShort || !['text', 'list'].includes(typeOf(seen)) || !areLists([...new Set(cells)])) return {};
  const lists = listsOf(cells);
  const positions = vectorLength(lists);
  if (positions !== null) return { listed: positions, positions };
  const all = lists.flat();
  const listed = new Set(all).size;
  return 2 * listed <= all.length ? { listed } : {};
}

// A type needs 95% of the cells, because a numeric column has few exceptions ("n/a") while a text column may hold many numbers.
function typeOf({ filled, numbers, dates, booleans: truths, lists }: Seen): ColumnType {
  if (filled === 0) return 'empty';
  const most = filled * 0.95;
  if (lists >= most) return 'list';
  if (truths >= most) return 'boolean';
  if (dates >= most) return 'date';
  return numbers >= most ? 'number' : 'text';
}

/** Computes a 32-bit FNV-1a hash, which is enough to count the distinct values in a sample. */
export function hashOf(value: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < value.length; index++) hash = Math.imul(hash ^ value.charCodeAt(index), 0x01000193);
  return hash;
}
