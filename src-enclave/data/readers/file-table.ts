// A metadata table for the documents in a folder. One column names the files, and the others give the label, the person or the date for
// each.

import { basename, join } from 'node:path';

import { groupBy } from '../../common/base/group-by.ts';
import { noteOf } from '../../common/i18n/note-messages.ts';
import { columnsKey } from './column-names.ts';
import { maximumJoinRows } from './limits.ts';
import { probeFile, type ProbedFile } from './probe-file.ts';
import type { Records } from './read-context.ts';
import { readProbed } from './read-probed.ts';
import { ReadProgress } from './read-progress.ts';
import { RowLog } from './row-log.ts';
import { formatCount, invalid } from './source-failure.ts';
import type { SourceNote } from './source-types.ts';
import { unreadFilesNote } from './table-parts.ts';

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
      if (rows.push(fields) > maximumJoinRows) throw invalid('tooManyRows', { name, limit: maximumJoinRows });
      for (const [column, value] of fields) if (known.has(plain(value))) hits.set(column, (hits.get(column) ?? 0) + 1);
    }
    const [best] = [...hits].toSorted(([, left], [, right]) => right - left);
    if (best === undefined || best[1] * 2 < Math.min(rows.length, files.length)) return null;
    const [column] = best;
    const byFile = new Map<string, ReadonlyMap<string, string>>();
    for (const fields of rows) {
      const file = plain(fields.get(column) ?? '');
      if (!known.has(file)) continue;
      if (byFile.has(file)) throw invalid('fileListedTwice', { name });
      const others = [...fields].filter(([other]) => other !== column);
      byFile.set(file, new Map(others.map(([other, value]) => [own.has(other) ? `${other} (2)` : other, value])));
    }
    return new FileTable(byFile, plain);
  }

  of(path: string): ReadonlyMap<string, string> | undefined {
    return this.#rows.get(this.#plain(path));
  }
}

async function* recordsOf(parts: readonly ProbedFile[]): Records {
  const progress = new ReadProgress({}, () => 0);
  for (const part of parts)
    yield* readProbed(part, { options: {}, log: new RowLog('skip'), progress, sampleBytes: Number.POSITIVE_INFINITY });
}

/**
 * Returns the first of the tables at `paths` that names the documents, and notes on it and on the tables that are not read. Files whose
 * names differ only in their numbers (labels.csv, labels_2.csv) and that have the same columns are the parts of one table.
 */
export async function findFileTable(
  root: string,
  paths: readonly string[],
  letters: readonly string[],
): Promise<{ readonly table: FileTable | null; readonly notes: readonly SourceNote[] }> {
  for (const series of groupBy(paths, (path) => path.replaceAll(/[-_ ()\d]/g, '')).values()) {
    const probed: (ProbedFile & { readonly path: string })[] = [];
    for (const path of series) probed.push({ ...(await probeFile(join(root, path), {})), path });
    for (const parts of groupBy(probed, ({ form }) =>
      'columns' in form ? columnsKey(form.columns) : form.kind,
    ).values()) {
      const file =
        parts
          .slice(0, 3)
          .map((part) => part.file.name)
          .join(' + ') + (parts.length > 3 ? ' + …' : '');
      const table = await FileTable.read(recordsOf(parts), letters, file);
      if (table === null) continue;
      const listed = `The table lists ${formatCount(table.matches)} of the ${formatCount(letters.length)} documents.`;
      const unread = await unreadFilesNote(
        paths,
        parts.map(({ path }) => path),
      );
      return { table, notes: [noteOf('file-table', { file, count: table.matches }, listed), ...unread] };
    }
  }
  return { table: null, notes: await unreadFilesNote(paths) };
}
