// Saving in a folder that a person chose: never over what is there, and in the words of a failure where it cannot be done.

import { basename, join } from 'node:path';
import { asFailure, Failure, hasCode } from '../base/failure.ts';
import type { Saved } from '../protocol/contracts/app-records.ts';

/** Makes something under the first of `name`, `name-2`, `name-3` … that is free, and says where it is. */
export async function underFreeName(
  folder: string,
  [name, extension]: readonly [string, string],
  make: (path: string) => Promise<unknown>,
): Promise<Saved> {
  for (let number = 1; ; number++) {
    const fileName = `${name}${number === 1 ? '' : `-${number}`}${extension}`;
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
