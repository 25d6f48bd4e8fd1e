// Guards against mistaking some parts of an export for all of it: refuses incomplete sets of parts, and names the files that are not read.

import { basename, join } from 'node:path';

import { noteOf } from '../../../common/i18n/note-messages.ts';
import { invalid } from '../source-failure.ts';
import type { SourceNote } from '../source-types.ts';

/** @throws Failure data-invalid if the folder or one of its subfolders is a Delta Lake table. */
export function refuseDeltaLake(root: string, files: readonly string[]): void {
  const log = files.find((path) => /(?:^|\/)_delta_log\//.test(path));
  if (log !== undefined)
    throw invalid('deltaLake', { name: basename(join(root, log.slice(0, log.indexOf('_delta_log/')))) });
}

/** Matches a name that states the number of parts, as Apache Beam and Hugging Face write it: train-00001-of-00003.parquet. */
const numbered = /^(.*?)(?<!\d)\d+[-_]of[-_](\d{1,5})(?!\d)[^/]*$/;

/** @throws Failure data-invalid if the names of the files show that a part is missing. */
export function refuseMissingParts(paths: readonly string[]): void {
  const parts = paths.filter((path) => numbered.test(path));
  for (const [series, found] of Map.groupBy(parts, (path) => basename(path).replace(numbered, '$1/$2'))) {
    const expected = Number(series.split('/').at(-1));
    if (found.length < expected)
      throw invalid('partsMissing', {
        name: basename(found[0] ?? ''),
        expected: String(expected),
        found: String(found.length),
      });
  }
}

const maxNamed = 30;
/** Matches the marker files and unfinished parts of Hadoop, Spark, Databricks and pyarrow, which are not data. */
const marker = /(?:^|\/)_(?:SUCCESS|(?:common_)?metadata|(?:started|committed)_\w+|temporary\/.*)$/;
const documentType = /\.(?:txt|pdf|docx?|odt|rtf|html?|xml|eml|msg|dcm|jpe?g|png|tiff?)$/i;

/**
 * Returns a note that lists the `files` that are not among those `read`, or no note if there are none. Files are often named after a
 * patient, so an ellipsis replaces the name of a document, and any other name in which an identifier is detected.
 */
export async function unreadFilesNote(
  files: readonly string[],
  read: readonly string[] = [],
): Promise<readonly SourceNote[]> {
  const known = new Set(read);
  const unread = files.filter((path) => !known.has(path) && !marker.test(path));
  if (unread.length === 0) return [];
  const { isSafeToQuote } = await import('../safe-to-quote.ts');
  const shown = (name: string): string => {
    const type = documentType.exec(name)?.[0];
    if (type !== undefined) return `…${type}`;
    const stem = name.replace(/(?:\.[a-z]\w{1,6}){1,2}$/, '');
    return [stem, stem.replaceAll(/[_.-]+/g, ' ')].every(isSafeToQuote) ? name : '…';
  };
  // A subfolder is named once, so that its parts do not crowd out the other files.
  const entries = [...new Set(unread.map((path) => path.replace(/\/[^]*/, '/')))];
  const names = entries.slice(0, maxNamed).map((entry) => {
    const inside = unread.filter((path) => path === entry || (entry.endsWith('/') && path.startsWith(entry)));
    const [first = ''] = inside;
    if (inside.some((path) => documentType.test(path))) return shown(basename(first));
    return inside.length === 1 ? first.split('/').map(shown).join('/') : `${shown(entry.slice(0, -1))}/…`;
  });
  const listed = [...new Set([...names, ...(entries.length > maxNamed ? ['…'] : [])])].join(', ');
  return [noteOf('files-not-read', { count: unread.length, files: listed })];
}
