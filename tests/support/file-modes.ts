import { statSync } from 'node:fs';
import { expect } from 'vitest';
import { hasFileModes } from './capabilities.ts';

/** Expects that the files and folders exist and, on a system with POSIX modes, that only their owner can use them. */
export function expectOwnerOnly(...paths: readonly string[]): void {
  for (const path of paths) {
    const entry = statSync(path);
    if (hasFileModes)
      expect({ path, mode: entry.mode & 0o777 }).toEqual({ path, mode: entry.isDirectory() ? 0o700 : 0o600 });
  }
}
