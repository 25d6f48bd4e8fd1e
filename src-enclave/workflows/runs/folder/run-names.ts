// Names a new run and, if the user has chosen none, its folder.

import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { hasCode } from '../../../common/base/failure.ts';
import { asRunFailure } from './run-folder.ts';
import { removeIfEmpty } from '../../../common/base/remove-if-empty.ts';

export const runsFolder = 'runs';

const reserved: string[] = [];

/** A run that was refused before it wrote anything leaves no folder behind. */
function removeUnusedFolders(): void {
  for (const path of reserved) removeIfEmpty(path);
}

/**
 * Creates an empty folder for a new run, and returns its path. If another run began in the same second, this one takes the next free
 * second, so that the names still sort by age.
 * @throws Failure option-invalid, no-permission, disk-full.
 */
export async function reserveRunFolder(command: string, atMs = Date.now(), runs = runsFolder): Promise<string> {
  const path = join(runs, `${timestamp(new Date(atMs))}-${command}`);
  await asRunFailure(path, mkdir(runs, { recursive: true, mode: 0o700 }));
  if (!(await asRunFailure(path, createIfFree(path)))) return await reserveRunFolder(command, atMs + 1000, runs);
  // This listener comes first, because the command line then removes `runs` itself if that is empty.
  if (reserved.length === 0) process.prependOnceListener('exit', removeUnusedFolders);
  reserved.push(resolve(path));
  return path;
}

/** Returns false if the name is taken. Of several processes that try the same name, only one succeeds. */
async function createIfFree(path: string): Promise<boolean> {
  try {
    await mkdir(path, { mode: 0o700 });
    return true;
  } catch (error) {
    if (hasCode(error, 'EEXIST')) return false;
    throw error;
  }
}

/**
 * Returns the run's name for records and the audit log. It is the folder's name, with a random suffix unless that name is a timestamp,
 * because a name that the user chose may be reused.
 */
export function newRunId(path: string): string {
  const name = basename(resolve(path));
  const plain = name.replaceAll(/[^A-Za-z0-9._-]+/g, '-').slice(0, 100);
  return /^\d{4}-\d{2}-\d{2}\D\d/.test(name) ? plain : `run-${plain}-${randomBytes(4).toString('hex')}`;
}

function timestamp(now: Date): string {
  return now.toISOString().slice(0, 19).replaceAll(':', '-');
}
