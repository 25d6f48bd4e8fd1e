// Checks whether `dist` is newer than its sources, by comparing modification times only.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

const sources = ['src-enclave', 'src-main', 'src-renderer', 'build', 'package.json', 'package-lock.json'];

export const buildStamp = join('dist', 'THIRD-PARTY-LICENCES.txt');

function modifiedMs(path: string): number {
  try {
    return statSync(path).mtimeMs;
  } catch {
    return Number.NEGATIVE_INFINITY;
  }
}

/** Returns the latest modification time under a path. Folders count too, because deleting a file updates its folder's time. */
function newestMs(path: string): number {
  const own = modifiedMs(path);
  if (own === Number.NEGATIVE_INFINITY || !statSync(path).isDirectory()) return own;
  return readdirSync(path).reduce((newest, name) => Math.max(newest, newestMs(join(path, name))), own);
}

export function isBuildFresh(rootFolder: string): boolean {
  const built = modifiedMs(join(rootFolder, buildStamp));
  return sources.every((source) => newestMs(join(rootFolder, source)) <= built);
}
