// A name that nothing in a folder has yet.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** NAME, or NAME-2, NAME-3 … where that is taken. */
export function freeName(folder: string, name: string, extension: string): string {
  for (let number = 1; ; number++) {
    const fileName = `${name}${number === 1 ? '' : `-${number}`}${extension}`;
    if (!existsSync(join(folder, fileName))) return fileName;
  }
}
