// Moves a file or folder, including across file systems.

import { cp, mkdir, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { hasCode } from './failure.ts';
import { rename } from './rename.ts';

/**
 * Renames the path or, across file systems, copies it and then removes the original. If copying fails, the partial copy is removed and the
 * original is left in place.
 * @throws File system errors.
 */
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

/** Moves `path` into `folder` under the same name. A missing folder is created for the current user only. @throws As `move`. */
export async function moveInto(folder: string, path: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await move(path, join(folder, basename(path)));
}
