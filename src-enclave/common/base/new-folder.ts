// Creates a new folder that only the current user can read, and fails if it already exists.

import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { asFailure, Failure, hasCode, translatable } from './failure.ts';

/** Creates the folder and any missing parent folders. @throws Failure run-exists, disk-full, no-permission. */
export async function makeNewFolder(folder: string): Promise<void> {
  try {
    await mkdir(dirname(folder), { recursive: true });
    await mkdir(folder, { mode: 0o700 });
  } catch (error) {
    if (hasCode(error, 'EEXIST'))
      throw new Failure(
        'run-exists',
        translatable(`${folder} already exists. Choose another name.`, 'nameTaken', { name: folder }),
        { cause: error },
      );
    throw asFailure(error, `creating ${folder}`, 'try again');
  }
}
