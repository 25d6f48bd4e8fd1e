// Keeps the list of study office folders on this computer. `cloister study` adds to it so that the app shows those studies automatically.
// Only the paths are stored; the keys stay in the folders.

import { existsSync, unwatchFile, watchFile } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';

const pathsSchema = z.array(z.string().min(1));
/** `removed` holds the folders that the user has removed from the list, so that they can be restored. */
const fileSchema = z.object({ schema: z.literal(1), folders: pathsSchema, removed: pathsSchema.default([]) });
type Lists = Omit<z.infer<typeof fileSchema>, 'schema'>;

const fileOf = (dataRoot: string): string => join(dataFolders(dataRoot).app, 'offices.json');

async function read(dataRoot: string): Promise<Lists> {
  try {
    return fileSchema.parse(JSON.parse(await readFile(fileOf(dataRoot), 'utf8')));
  } catch {
    // The file does not exist yet or is damaged. In the latter case, the user can open the folders again.
    return { folders: [], removed: [] };
  }
}

/** Returns the office folders in the order in which they were added. */
export async function knownOffices(dataRoot: string): Promise<readonly string[]> {
  return (await read(dataRoot)).folders;
}

/** Returns the listed folders, and those that were removed from the list. */
export async function allOffices(dataRoot: string): Promise<string[]> {
  const { folders, removed } = await read(dataRoot);
  return [...folders, ...removed];
}

/** Returns the folders that were removed from the list and still exist. */
export async function removedOffices(dataRoot: string): Promise<readonly string[]> {
  return (await read(dataRoot)).removed.filter((folder) => existsSync(folder));
}

/**
 * Calls `onChange` when the list may have changed. It polls, because the file may not exist yet.
 * @returns A function that stops watching.
 */
export function watchOffices(dataRoot: string, onChange: () => void): () => void {
  watchFile(fileOf(dataRoot), { interval: 500, persistent: false }, onChange);
  return () => unwatchFile(fileOf(dataRoot), onChange);
}

async function write(dataRoot: string, lists: Lists): Promise<void> {
  const file = fileOf(dataRoot);
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeFileAtomically(file, `${JSON.stringify({ schema: 1, ...lists }, null, 2)}\n`, 0o600);
}

const without = (folders: readonly string[], folder: string): string[] => folders.filter((path) => path !== folder);

/** @throws Failure disk-full, no-permission. */
export async function rememberOffice(dataRoot: string, folder: string): Promise<void> {
  const { folders, removed } = await read(dataRoot);
  const path = resolve(folder);
  if (!folders.includes(path)) await write(dataRoot, { folders: [...folders, path], removed: without(removed, path) });
}

/**
 * Removes a folder from the list without deleting it.
 * @throws Failure disk-full, no-permission.
 */
export async function forgetOffice(dataRoot: string, folder: string): Promise<void> {
  const { folders, removed } = await read(dataRoot);
  await write(dataRoot, { folders: without(folders, folder), removed: [...without(removed, folder), folder] });
}
