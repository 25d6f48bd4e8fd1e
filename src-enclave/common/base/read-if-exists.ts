// Reads files that may not exist.

import { readFile } from 'node:fs/promises';
import { hasCode } from './failure.ts';

/** Returns the file's content, or null if it does not exist. Other file system errors pass through. */
export async function readIfThere(path: string): Promise<Buffer | null> {
  return await readFile(path).catch((error: unknown) => {
    if (hasCode(error, 'ENOENT', 'ENOTDIR')) return null;
    throw error;
  });
}

export async function readTextIfThere(path: string): Promise<string | null> {
  return (await readIfThere(path))?.toString('utf8') ?? null;
}
