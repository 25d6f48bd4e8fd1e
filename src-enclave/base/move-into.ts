// Moves a file or folder into a folder that only this person can open, also from another disk.

import { cp, mkdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { hasCode } from './failure.ts';
import { rename } from './rename.ts';

/** Under its own name. @throws what the system says; the original is where it was then. */
export async function moveInto(folder: string, path: string): Promise<void> {
  const target = join(folder, basename(path));
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await rename(path, target).catch(async (error: unknown) => {
    if (!hasCode(error, 'EXDEV')) throw error;
    await cp(path, target, { recursive: true });
    await rm(path, { recursive: true, force: true });
  });
}
