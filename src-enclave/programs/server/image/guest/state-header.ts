// Reads and writes the state disk's unencrypted header: a magic string, a salt and, once the disk is formatted, a key check value.

import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { Failure } from '../../../../common/base/failure.ts';
import { readAt } from '../../../../common/base/read-at.ts';

export const headerSectors = 8;
const mark = Buffer.from('cloister state 1');
/**
 * A disk counts as blank if it starts with this many zero bytes. File systems and partition tables may start with zeros, but with fewer.
 */
const blankBytes = 1 << 20;

const isZero = (bytes: Buffer): boolean => bytes.equals(Buffer.alloc(bytes.length));

/** Declares a disk blank whatever follows, because the unwritten blocks of an encrypted cloud volume can read as random bytes. */
export const blankMark = Buffer.from('cloister blank state disk 1');

export const isBlank = (disk: string): boolean =>
  readAt(disk, 0, blankMark.length).equals(blankMark) || isZero(readAt(disk, 0, blankBytes));
export const hasHeader = (disk: string): boolean => readAt(disk, 0, mark.length).equals(mark);

export function writeHeader(disk: string, salt: Buffer, check: Buffer = Buffer.alloc(32)): void {
  writeFileSync(disk, Buffer.concat([mark, salt, check]), { flag: 'r+', flush: true });
}

/**
 * Writes a header to a blank disk and returns the disk's header. `check` is null until the disk is formatted.
 * @throws Failure option-invalid if the disk holds something else.
 */
export function claimDisk(disk: string): { readonly salt: Buffer; readonly check: Buffer | null } {
  if (isBlank(disk)) writeHeader(disk, randomBytes(32));
  if (!hasHeader(disk))
    throw new Failure(
      'option-invalid',
      `${disk} is neither blank nor a Cloister state disk, and was not changed. Attach a blank disk. For an encrypted cloud volume, create one with build/server/disk.ts --state.`,
    );
  const check = readAt(disk, mark.length + 32, 32);
  return { salt: readAt(disk, mark.length, 32), check: isZero(check) ? null : check };
}
