// The first sectors of the state disk, which are in the clear: a mark, a salt and, once the disk is formatted, a value by which its
// key is recognised.

import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { Failure } from '../../base/failure.ts';
import { readAt } from './tar.ts';

export const headerSectors = 8;
const mark = Buffer.from('cloister state 1');
/** File systems and partition tables begin with zeros, but not with so many. */
const blankBytes = 1 << 20;

const isZero = (bytes: Buffer): boolean => bytes.equals(Buffer.alloc(bytes.length));

export function writeHeader(disk: string, salt: Buffer, check: Buffer = Buffer.alloc(32)): void {
  writeFileSync(disk, Buffer.concat([mark, salt, check]), { flag: 'r+', flush: true });
}

/** Marks a blank disk. `check` is null until it is formatted. @throws Failure option-invalid for one that holds something else. */
export function claimDisk(disk: string): { readonly salt: Buffer; readonly check: Buffer | null } {
  if (isZero(readAt(disk, 0, blankBytes))) writeHeader(disk, randomBytes(32));
  if (!readAt(disk, 0, mark.length).equals(mark))
    throw new Failure('option-invalid', `${disk} holds something else, and was left as it is. Attach a blank disk.`);
  const check = readAt(disk, mark.length + 32, 32);
  return { salt: readAt(disk, mark.length, 32), check: isZero(check) ? null : check };
}
