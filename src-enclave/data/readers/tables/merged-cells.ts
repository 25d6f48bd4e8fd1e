// Handles Excel cells that are merged across rows. Their value is stored only in the first row and is copied to the others.

import type { ZipPackage } from '../zip-package.ts';
import type { TableRecord } from './header.ts';

type Merged = { readonly column: number; readonly first: number; readonly last: number };

const maxMergedRanges = 100_000;

/**
 * Returns a sheet's merged ranges, sorted by first row. Excel lists them after the rows, so this takes an extra pass over the part.
 * `columnOf` gives the column of a cell reference such as `B12`.
 */
export async function findMerged(
  file: ZipPackage,
  part: string,
  columnOf: (place: string) => number,
): Promise<readonly Merged[]> {
  const found: Merged[] = [];
  let rest = '';
  for await (const chunk of file.text(part)) {
    const text = rest + chunk;
    for (const [, start = '', end = ''] of text.matchAll(
      /mergeCell [^<>]*ref="([A-Z]{1,3}\d{1,7}):([A-Z]{1,3}\d{1,7})"/g,
    )) {
      const [first, last] = [start, end].map((place) => Number(place.replace(/^[A-Z]+/, '')));
      if (first !== undefined && last !== undefined && last > first && found.length < maxMergedRanges)
        found.push({ column: columnOf(start), first, last });
    }
    rest = text.slice(Math.max(text.lastIndexOf('<'), text.length - 200));
  }
  return found.toSorted((left, right) => left.first - right.first);
}

export class MergedCells {
  readonly #waiting: Merged[];
  #open: readonly (Merged & { readonly text: string })[] = [];

  /** @param found The ranges from `findMerged`. */
  constructor(found: readonly Merged[]) {
    this.#waiting = found.toReversed();
  }

  /** Returns the row with the values of merged cells filled in. Rows must be passed in order. */
  spread(record: TableRecord): TableRecord {
    const { line, cells } = record;
    if (this.#open.length === 0 && (this.#waiting.at(-1)?.first ?? Number.POSITIVE_INFINITY) > line) return record;
    const filled = [...cells];
    this.#open = this.#open.filter(({ last }) => last >= line);
    for (const { column, text } of this.#open) {
      while (filled.length < column) filled.push('');
      filled[column] = text;
    }
    for (let next = this.#waiting.at(-1); next !== undefined && next.first <= line; next = this.#waiting.at(-1)) {
      this.#waiting.pop();
      const text = next.first === line ? (cells[next.column] ?? '') : '';
      if (text !== '' && next.last > line) this.#open = [...this.#open, { ...next, text }];
    }
    return { ...record, cells: filled };
  }
}
