// A table that is being written: in a folder beside its place, where it stays through a stop, a kill or a full disk. Lines count once
// the state that names their end is on disk; the table has its own name only when it is whole.

import { existsSync, statSync } from 'node:fs';
import { appendFile, mkdir, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { syncFolder, writeFileAtomically } from '../../base/atomic-file.ts';
import { Failure, hasCode, orFail } from '../../base/failure.ts';
import { takeFolder } from '../../base/folder-lock.ts';
import { readTextIfThere } from '../../base/read-if-there.ts';
import { rename } from '../../base/rename.ts';
import { tallySchema } from '../../protocol/results/predictions.ts';
import type { TableWriter } from './table-formats.ts';

export type TablePlace = {
  readonly path: string;
  /** Goes on with an unfinished table, where there is one. */
  readonly resumes: boolean;
  /** Replaces a table that is there, once the new one is whole; without `resumes`, an unfinished one too. */
  readonly overwrites: boolean;
};

const countedSchema = z.object({
  tally: tallySchema,
  sums: z.object({ texts: z.int(), logTokens: z.number(), words: z.array(z.number()) }),
});
/** What the lines so far add up to. */
export type Counted = z.infer<typeof countedSchema>;
const stateSchema = z.object({ job: z.string(), sizeBytes: z.int().nonnegative(), counted: countedSchema });

type UnfinishedTable = {
  /** Of the lines that an earlier start left; null: there are none. */
  readonly counted: Counted | null;
  add(lines: string, counted: Counted): Promise<void>;
  finish(): Promise<void>;
  /** What holds no line is removed. */
  close(): Promise<void>;
};

export const unfinishedFolder = (path: string): string => `${path}.unfinished`;
const stateFile = (path: string): string => join(unfinishedFolder(path), 'state.json');

const noFile = (path: string): Failure =>
  new Failure('option-invalid', `${path} cannot be a file. Name the file that the table is to be.`);

/** @throws Failure run-exists, option-invalid. */
export function expectFreePlace({ path, resumes, overwrites }: TablePlace): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isFile() === false || /[\\/]$/.test(path)) throw noFile(path);
  if (overwrites) return;
  if (found !== undefined)
    throw new Failure('run-exists', `${path} is there already. Name another file, or replace it with --overwrite.`);
  if (!resumes && existsSync(stateFile(path)))
    throw new Failure('run-exists', `${path} was begun earlier. Go on with --resume, or start again with --overwrite.`);
}

async function earlierState(path: string, job: string, lines: string): Promise<z.infer<typeof stateSchema> | null> {
  const text = await readTextIfThere(stateFile(path));
  if (text === null) return null;
  const remedy = 'Name another file, or start again with --overwrite and without --resume.';
  const damaged = `${unfinishedFolder(path)} is damaged. ${remedy}`;
  const state = orFail('run-exists', damaged, () => stateSchema.parse(JSON.parse(text)));
  if (state.job !== job)
    throw new Failure('run-exists', `${path} was begun with other rows, columns or another adapter. ${remedy}`);
  if (!existsSync(lines) || (await stat(lines)).size < state.sizeBytes) throw new Failure('run-exists', damaged);
  return state;
}

/**
 * @param job Fingerprint of all that decides the lines.
 * @throws Failure run-exists, data-folder-in-use; errors of the file system pass through.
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
  const lock = await takeFolder(folder, `Another process is writing ${path}. Wait for it, or name another file.`);
  try {
    const earlier = place.resumes ? await earlierState(path, job, lines) : null;
    if (earlier === null) {
      await rm(stateFile(path), { force: true });
      await writeFile(lines, start, { mode: 0o600 });
    } else await truncate(lines, earlier.sizeBytes);
    let sizeBytes = earlier?.sizeBytes ?? Buffer.byteLength(start);
    return {
      counted: earlier?.counted ?? null,
      add: async (more, counted) => {
        await appendFile(lines, more, { flush: true });
        sizeBytes += Buffer.byteLength(more);
        await writeFileAtomically(stateFile(path), JSON.stringify({ job, sizeBytes, counted }), 0o600);
      },
      finish: async () => {
        const table = pack === null ? lines : join(folder, 'table');
        await pack?.(lines, table);
        // Hours may have passed.
        expectFreePlace({ ...place, resumes: true });
        await rename(table, path);
        await syncFolder(dirname(path));
        await rm(stateFile(path));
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
