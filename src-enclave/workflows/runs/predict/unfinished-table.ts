// Keeps a table that is being written in a folder next to its destination, where it survives a stop, a kill or a full disk. Lines are
// committed once the state file that records their end is on disk. The table gets its final name only when it is complete.

import { createReadStream, existsSync, statSync } from 'node:fs';
import { appendFile, mkdir, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { z } from 'zod';
import { syncFolder, writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { Failure, hasCode, orFail } from '../../../common/base/failure.ts';
import { takeFolder } from '../../../common/base/folder-lock.ts';
import { readTextIfThere } from '../../../common/base/read-if-exists.ts';
import { rename } from '../../../common/base/rename.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import { tallySchema } from '../../../common/schemas/results/predictions.ts';
import type { TableWriter } from './table-formats.ts';

export type TablePlace = {
  readonly path: string;
  /** True to resume an unfinished table, if there is one. */
  readonly resumes: boolean;
  /** True to replace an existing table once the new one is complete. Unless `resumes` is set, an unfinished table is replaced too. */
  readonly overwrites: boolean;
};

const countedSchema = z.object({
  tally: tallySchema,
  sums: z.object({ texts: z.int(), logTokens: z.number(), words: z.array(z.number()) }),
});
/** The totals of the lines written so far. */
export type Counted = z.infer<typeof countedSchema>;
const stateSchema = z.object({ job: z.string(), sizeBytes: z.int().nonnegative(), counted: countedSchema });

export type UnfinishedTable = {
  /** The totals of the lines that an earlier attempt wrote. Null if there are none. */
  readonly counted: Counted | null;
  /** Reads the beginning of the saved lines. */
  beginning(maxBytes: number): Promise<string>;
  add(lines: string, counted: Counted): Promise<void>;
  finish(): Promise<void>;
  /** Releases the lock, and removes the working folder unless it holds committed lines. */
  close(): Promise<void>;
};

export const unfinishedFolder = (path: string): string => `${path}.unfinished`;
const stateFile = (path: string): string => join(unfinishedFolder(path), 'state.json');

const noFile = (path: string): Failure => failureFor('option-invalid', 'predictionsPathInvalid', { path });

/** @throws Failure run-exists, option-invalid. */
export function expectFreePlace({ path, resumes, overwrites }: TablePlace): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isFile() === false || /[\\/]$/.test(path)) throw noFile(path);
  if (overwrites) return;
  if (found !== undefined) throw failureFor('run-exists', 'predictionsExist', { path });
  if (!resumes && existsSync(stateFile(path))) throw failureFor('run-exists', 'predictionsInterrupted', { path });
}

async function earlierState(path: string, job: string, lines: string): Promise<z.infer<typeof stateSchema> | null> {
  const text = await readTextIfThere(stateFile(path));
  if (text === null) return null;

  const damaged = failureMessage('predictionsDamaged', { folder: unfinishedFolder(path) });
  const state = orFail('run-exists', damaged, () => stateSchema.parse(JSON.parse(text)));
  if (state.job !== job) throw failureFor('run-exists', 'predictionsOfOtherJob', { path });
  if (!existsSync(lines) || (await stat(lines)).size < state.sizeBytes) throw new Failure('run-exists', damaged);
  return state;
}

/**
 * Opens a new or unfinished table.
 * @param job A fingerprint of everything that determines the table's content.
 * @throws Failure run-exists, data-folder-in-use. File system errors are passed on unchanged.
 */
export async function openTable(
  place: TablePlace,
  job: string,
  { linesFile, start, pack }: TableWriter,
): Promise<UnfinishedTable> {
  expectFreePlace(place);
  const { path } = place;
  const folder = unfinishedFolder(path);
  const lines = join(folder, linesFile);
  await mkdir(dirname(path), { recursive: true }).catch((error: unknown) => {
    throw hasCode(error, 'EEXIST', 'ENOTDIR') ? noFile(path) : error;
  });
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const lock = await takeFolder(folder, failureMessage('predictionsInUse', { path }));
  try {
    const earlier = place.resumes ? await earlierState(path, job, lines) : null;
    if (earlier === null) {
      await rm(stateFile(path), { force: true });
      await writeFile(lines, start, { mode: 0o600 });
    } else await truncate(lines, earlier.sizeBytes);
    let sizeBytes = earlier?.sizeBytes ?? Buffer.byteLength(start);
    return {
      counted: earlier?.counted ?? null,
      beginning: async (maxBytes) => await readText(createReadStream(lines, { end: maxBytes })),
      add: async (more, counted) => {
        await appendFile(lines, more, { flush: true });
        sizeBytes += Buffer.byteLength(more);
        await writeFileAtomically(stateFile(path), JSON.stringify({ job, sizeBytes, counted }), 0o600);
      },
      finish: async () => {
        const table = pack === null ? lines : join(folder, 'table');
        await pack?.(lines, table);
        // Check the destination again, because hours may have passed since the first check.
        expectFreePlace({ ...place, resumes: true });
        await rename(table, path);
        await syncFolder(dirname(path));
        await rm(stateFile(path), { force: true });
      },
      close: async () => {
        if (!existsSync(stateFile(path))) await rm(folder, { recursive: true, force: true });
        lock.release();
      },
    };
  } catch (error) {
    lock.release();
    throw error;
  }
}
