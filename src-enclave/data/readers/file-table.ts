// A metadata table for the documents in a folder. One column names the files, and the others give the label, the person or the date for
// each.

import { basename } from 'node:path';

import { maximumJoinRows } from './limits.ts';
import type { Records } from './read-context.ts';
import { formatCount, invalid } from './source-failure.ts';

/**
 * Returns a function that normalises file names for comparison. It drops the extension, and also the folder if the base names are unique.
 */
function comparing(files: readonly string[]): (name: string) => string {
  const whole = (name: string): string =>
    name
      .trim()
      .replaceAll('\\', '/')
      .replace(/\.[A-Za-z0-9]{1,5}$/, '')
      .normalize('NFC')
      .toLowerCase();
  const short = (name: string): string => basename(whole(name));
  return new Set(files.map(short)).size === files.length ? short : whole;
}

const own = new Set(['file', 'folder', 'text']);

export class FileTable {
  /** The number of rows that name one of the files. */
  readonly matches: number;
  readonly #rows: ReadonlyMap<string, ReadonlyMap<string, string>>;
  readonly #plain: (name: string) => string;

  private constructor(rows: ReadonlyMap<string, ReadonlyMap<string, string>>, plain: (name: string) => string) {
    this.#rows = rows;
    this.#plain = plain;
    this.matches = rows.size;
  }

  /**
   * Reads the table. Returns null if no column names the files.
   * @throws Failure data-invalid if two rows name the same file, or if the table has too many rows.
   */
  static async read(records: Records, files: readonly string[], name: string): Promise<FileTable | null> {
    const plain = comparing(files);
    const known = new Set(files.map(plain));
    const rows: ReadonlyMap<string, string>[] = [];
    const hits = new Map<string, number>();
    for await (const { fields } of records) {
      if (rows.push(fields) > maximumJoinRows)
        throw invalid(`${name} has more than ${formatCount(maximumJoinRows)} rows.`);
      for (const [column, value] of fields) if (known.has(plain(value))) hits.set(column, (hits.get(column) ?? 0) + 1);
    }
    const [best] = [...hits].toSorted(([, left], [, right]) => right - left);
    if (best === undefined || best[1] * 2 < Math.min(rows.length, files.length)) return null;
    const [column] = best;
    const byFile = new Map<string, ReadonlyMap<string, string>>();
    for (const fields of rows) {
      const file = plain(fields.get(column) ?? '');
      if (!known.has(file)) continue;
      if (byFile.has(file)) throw invalid(`${name} lists the same file twice. Keep one row for each file.`);
      const others = [...fields].filter(([other]) => other !== column);
      byFile.set(file, new Map(others.map(([other, value]) => [own.has(other) ? `${other} (2)` : other, value])));
    }
    return new FileTable(byFile, plain);
  }

  of(path: string): ReadonlyMap<string, string> | undefined {
    return this.#rows.get(this.#plain(path));
  }
}
