// Saves a table that is written in one go. It is built in a private folder beside its destination, and gets its name only when it is
// complete.

import { createWriteStream } from 'node:fs';
import { mkdir, mkdtemp, rm, rmdir } from 'node:fs/promises';
import { basename, extname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { asFailure } from '../../../common/base/failure.ts';
import { rename } from '../../../common/base/rename.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { tableWriter, type Cell } from './table-formats.ts';
import { expectFreePlace, unfinishedFolder, type TablePlace } from './unfinished-table.ts';

type Place = Omit<TablePlace, 'resumes'>;

/**
 * Calls `write` with a private folder, and moves the `file` that it has written there to its place.
 * @throws Failure run-exists, disk-full, no-permission, and those of `write`.
 */
export async function saveWholeTable<Written extends { readonly file: string }>(
  place: Place,
  write: (working: string) => Promise<Written>,
): Promise<Omit<Written, 'file'>> {
  const folder = unfinishedFolder(place.path);
  let working: string | null = null;
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    working = await mkdtemp(join(folder, 'table-'));
    const { file, ...result } = await write(working);
    expectFreePlace({ ...place, resumes: true });
    await rename(file, place.path);
    return result;
  } catch (error) {
    throw asFailure(error, `writing ${basename(place.path)}`, 'try again');
  } finally {
    if (working !== null) await rm(working, { recursive: true, force: true });
    // The folder stays if it holds an interrupted prediction for the same file.
    await rmdir(folder).catch(() => {});
  }
}

/** Returns the format of a table that is meant for a program. @throws Failure option-invalid if the path has another ending. */
export function programFormatOf(path: string): 'csv' | 'jsonl' {
  const extension = extname(path).toLowerCase();
  if (extension === '.csv') return 'csv';
  if (extension === '.jsonl') return 'jsonl';
  throw failureFor('option-invalid', 'programFormatNeeded', { path });
}

/** Writes the lines, of which the first has the headings, to a new file in `working`, and returns its path. */
export async function writeLines(
  working: string,
  format: 'csv' | 'jsonl',
  lines: Iterable<readonly Cell[]> | AsyncIterable<readonly Cell[]>,
): Promise<string> {
  const { linesFile, start, line, pack } = tableWriter(format, 'en');
  async function* texts(): AsyncGenerator<string> {
    yield start;
    for await (const cells of lines) yield line(cells);
  }
  const [written, packed] = [join(working, linesFile), join(working, 'table')];
  await pipeline(texts, createWriteStream(written, { mode: 0o600, flush: true }));
  await pack?.(written, packed);
  return pack === null ? written : packed;
}
