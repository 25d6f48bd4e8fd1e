// Where on this computer studies are whose office this is: cloister study writes it down, so that the app shows them by itself.
// Folders only; their keys stay in them.

import { unwatchFile, watchFile } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../base/atomic-file.ts';
import { dataFolders } from '../base/data-root.ts';

const fileSchema = z.object({ schema: z.literal(1), folders: z.array(z.string().min(1)) });

const fileOf = (dataRoot: string): string => join(dataFolders(dataRoot).app, 'offices.json');

/** In the order in which they were made. */
export async function knownOffices(dataRoot: string): Promise<readonly string[]> {
  try {
    return fileSchema.parse(JSON.parse(await readFile(fileOf(dataRoot), 'utf8'))).folders;
  } catch {
    // There is none yet; or it was damaged, and the folders can be opened again.
    return [];
  }
}

/** Tells when the list may have changed; by asking, since the file need not be there yet. @returns What ends that. */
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

/** The folder itself stays. @throws Failure disk-full, no-permission. */
export async function forgetOffice(dataRoot: string, folder: string): Promise<void> {
  await write(
    dataRoot,
    (await knownOffices(dataRoot)).filter((path) => path !== folder),
  );
}
