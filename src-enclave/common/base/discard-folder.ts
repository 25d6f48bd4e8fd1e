// Removes a temporary folder that holds no records and no keys, where a leftover is better than a failed command.

import { rmSync } from 'node:fs';

/** Never throws. Windows refuses to delete a file that Chromium, an ending process or a virus scanner still holds, and the folder then stays. */
export function discardFolder(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // The result of the work must not be replaced by this error.
  }
}
