// Saves into a folder that the user chose, without overwriting anything. File system errors are converted to failures.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { asFailure, hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Saved } from '../../common/ipc/app-records.ts';

const numbered = (name: string, number: number): string => (number === 1 ? name : `${name}-${number}`);

/** Returns the first of `name`, `name-2`, `name-3` … that does not exist in the folder. */
export function freeName(folder: string, name: string, extension: string): string {
  let number = 1;
  while (existsSync(join(folder, numbered(name, number) + extension))) number++;
  return numbered(name, number) + extension;
}

/**
 * Creates a file or folder under the first free name, trying the next one if a name is taken in the meantime. Returns where it was saved.
 */
export async function underFreeName(
  folder: string,
  [name, extension]: readonly [string, string],
  make: (path: string) => Promise<unknown>,
): Promise<Saved> {
  for (let number = 1; ; number++) {
    const fileName = numbered(name, number) + extension;
    try {
      await make(join(folder, fileName));
      return { folderName: basename(folder), fileName, checkedAccuracy: null };
    } catch (error) {
      if (!hasCode(error, 'EEXIST', 'run-exists')) throw savingFailure(error);
    }
  }
}

export function savingFailure(error: unknown): unknown {
  if (hasCode(error, 'ENOENT', 'ENOTDIR')) return failureFor('option-invalid', 'destinationGone', {}, { cause: error });
  return asFailure(error, 'saving', 'try again');
}
