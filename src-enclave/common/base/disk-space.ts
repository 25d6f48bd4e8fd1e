// Checks free disk space before a large copy or download, so that it fails at once with exact figures instead of half way through. Free
// space can change at any moment, so writers must still handle a full disk.

import { statfs } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';

import { Failure, hasCode, translatable } from './failure.ts';

/** Returns the free bytes on the disk that holds a folder. The folder need not exist yet. */
export type FreeBytes = (folder: string) => Promise<number>;

// Extra space for folders, manifests and file system overhead.
const MARGIN_BYTES = 16_000_000;

export const freeDiskBytes: FreeBytes = async (folder) => {
  for (let existing = resolve(folder); ; existing = dirname(existing)) {
    try {
      const { bavail, bsize } = await statfs(existing);
      return bavail * bsize;
    } catch (error) {
      const isMissing = hasCode(error, 'ENOENT', 'ENOTDIR');
      if (!isMissing || existing === dirname(existing)) throw error;
    }
  }
};

/**
 * Checks that the disk that holds `folder` has enough free space.
 * @param what The subject of the error message, such as `The model`.
 * @throws Failure disk-full, stating the sizes, if `neededBytes` plus a small margin does not fit.
 */
export async function expectRoom(
  folder: string,
  neededBytes: number,
  what: string,
  freeBytes: FreeBytes = freeDiskBytes,
): Promise<void> {
  if (neededBytes === 0) return;
  const free = await freeBytes(folder);
  const wanted = neededBytes + MARGIN_BYTES;
  if (wanted <= free) return;
  throw new Failure(
    'disk-full',
    translatable(
      `${what} needs ${describeBytes(neededBytes)}, but the disk has only ${describeBytes(free)} free. Free at ` +
        `least ${describeBytes(wanted - free)} and try again.`,
      'diskTooSmall',
      { needed: neededBytes, free, missing: wanted - free },
    ),
  );
}

/** Formats a size in decimal units with one decimal place, such as `4.9 GB`. */
export function describeBytes(bytes: number): string {
  const units = ['kB', 'MB', 'GB', 'TB'];
  let value = bytes;
  let unit = 'B';
  // From 999.95 upwards, rounding to one decimal place would give 1000.0, so the next unit is used.
  for (const next of units) {
    if (value < (unit === 'B' ? 1000 : 999.95)) break;
    value /= 1000;
    unit = next;
  }
  return unit === 'B' ? `${value} B` : `${value.toFixed(1)} ${unit}`;
}
