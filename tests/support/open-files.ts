// Lists the files that this process holds open, on Linux.

import { readdirSync, readlinkSync } from 'node:fs';

/** A descriptor that another thread closes meanwhile is left out. */
export function openFilesIn(folder: string): readonly string[] {
  return readdirSync('/proc/self/fd').flatMap((descriptor) => {
    try {
      return [readlinkSync(`/proc/self/fd/${descriptor}`)].filter((path) => path.startsWith(folder));
    } catch {
      return [];
    }
  });
}
