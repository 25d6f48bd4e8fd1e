// Moves a file or a folder, also to another disk.

import { cp, mkdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { hasCode } from './failure.ts';
import { rename } from './rename.ts';

/** Not in part. @throws what the system says; the original is where it was then. */
export async function move(from: string, to: string): Promise<void> {
  await rename(from, to).catch(async (error: unknown) => {
    if (!hasCode(error, 'EXDEV')) throw error;
    await cp(from, to, { recursive: true }).catch(async (copying: unknown) => {
      await rm(to, { recursive: true, force: true });
      throw copying;
    });
    await rm(from, { recursive: true, force: true });
  });
}

/** Under its own name, into a folder that only this person can open. @throws as `move`. */
export async function moveInto(folder: string, path: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await move(path, join(folder, basename(path)));
}
