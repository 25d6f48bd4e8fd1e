// Saving in a folder that a person chose: never over what is there, and in the words of a failure where it cannot be done.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { asFailure, Failure, hasCode } from '../base/failure.ts';
import type { Saved } from '../protocol/contracts/app-records.ts';

const numbered = (name: string, number: number): string => (number === 1 ? name : `${name}-${number}`);

/** The first of `name`, `name-2`, `name-3` … that nothing in the folder has. */
export function freeName(folder: string, name: string, extension: string): string {
  let number = 1;
  while (existsSync(join(folder, numbered(name, number) + extension))) number++;
  return numbered(name, number) + extension;
}

/** Makes something under such a name, or the next where that is taken meanwhile, and says where it is. */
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
  if (hasCode(error, 'ENOENT', 'ENOTDIR'))
    return new Failure('option-invalid', 'The folder to save to is not there any more. Choose another one.', {
      cause: error,
    });
  return asFailure(error, 'saving', 'try again');
}
