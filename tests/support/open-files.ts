// Lists the files that this process holds open, on Linux.

import { globSync, readlinkSync } from 'node:fs';

/** A descriptor that another thread closes meanwhile is left out. */
export function openFilesIn(folder: string): readonly string[] {
  return globSync('/proc/self/fd/*').flatMap((link) => {
    try {
      return [readlinkSync(link)].filter((path) => path.startsWith(folder));
    } catch {
      return [];
    }
  });
}
