// Keeps the list of study office folders on this computer. `cloister study` adds to it so that the app shows those studies automatically.
// Only the paths are stored; the keys stay in the folders.

import { unwatchFile, watchFile } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';

const fileSchema = z.object({ schema: z.literal(1), folders: z.array(z.string().min(1)) });

const fileOf = (dataRoot: string): string => join(dataFolders(dataRoot).app, 'offices.json');

/** Returns the office folders in the order in which they were added. */
export async function knownOffices(dataRoot: string): Promise<readonly string[]> {
  try {
    return fileSchema.parse(JSON.parse(await readFile(fileOf(dataRoot), 'utf8'))).folders;
  } catch {
    // The file does not exist yet or is damaged. In the latter case, the user can open the folders again.
    return [];
  }
}

/**
 * Calls `onChange` when the list may have changed. It polls, because the file may not exist yet.
 * @returns A function that stops watching.
 */
export function watchOffices(dataRoot: string, onChange: () => void): () => void {
  watchFile(fileOf(dataRoot), { interval: 500, persistent: false }, onChange);
  return () => unwatchFile(fileOf(dataRoot), onChange);
}

async function write(dataRoot: string, folders: readonly string[]): Promise<void> {
  const file = fileOf(dataRoot);
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeFileAtomically(file, `${JSON.stringify({ schema: 1, folders }, null, 2)}\n`, 0o600);
}

/** @throws Failure disk-full, no-permission. */
export async function rememberOffice(dataRoot: string, folder: string): Promise<void> {
  const known = await knownOffices(dataRoot);
  const path = resolve(folder);
  if (!known.includes(path)) await write(dataRoot, [...known, path]);
}

/**
 * Removes a folder from the list without deleting it.
 * @throws Failure disk-full, no-permission.
 */
export async function forgetOffice(dataRoot: string, folder: string): Promise<void> {
  await write(
    dataRoot,
    (await knownOffices(dataRoot)).filter((path) => path !== folder),
  );
}
