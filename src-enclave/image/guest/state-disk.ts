// The state on a disk that the operator holds and cannot read: ext4 inside dm-crypt (Linux, admin-guide/device-mapper/dm-crypt), under
// a key that the TPM gives to this image alone. The key also depends on the file of the study: else the operator would start the same
// image with an office key of his own, and ask it for the results.

import { execFileSync } from 'node:child_process';
import { createHash, hkdfSync, randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { Failure } from '../../base/failure.ts';
import { defaultTpm } from '../../server/evidence/provider.ts';
import { sealedKey } from '../../server/evidence/tpm.ts';
import { imagePcrs } from '../unified-image.ts';
import { mapDevice } from './linux.ts';
import { readAt } from './tar.ts';

/** The first sectors are in the clear: this mark, a salt, and a value by which the key is recognised. */
const mark = Buffer.from('cloister state 1');
const headerSectors = 8;
const sectorBytes = 512;
const leastBytes = 1 << 26;

/** @throws Failure option-invalid where the machine has no such disk. */
export function diskBytes(name: string): number {
  const size = `/sys/block/${name}/size`;
  if (existsSync(size)) return Number(readFileSync(size, 'utf8')) * sectorBytes;
  throw new Failure('option-invalid', `This machine has no disk ${name}. Attach one, or name another.`);
}

/** Formats a blank disk, and no other. @returns The device with the file system. @throws Failure. */
export async function openStateDisk(name: string, studyFile: Uint8Array): Promise<string> {
  const [disk, bytes] = [`/dev/${name}`, diskBytes(name)];
  if (bytes < leastBytes) throw new Failure('option-invalid', `The state disk ${name} must have 64 MiB at least.`);
  const found = readAt(disk, 0, mark.length + 64);
  const isNew = found.every((byte) => byte === 0);
  if (!isNew && !found.subarray(0, mark.length).equals(mark))
    throw new Failure(
      'option-invalid',
      `The disk ${name} holds something else, and was left as it is. Attach a blank one.`,
    );
  const salt = isNew ? randomBytes(32) : found.subarray(mark.length, mark.length + 32);
  const secret = await sealedKey(defaultTpm, imagePcrs, createHash('sha256').update(studyFile).digest());
  const derived = (use: string, length: number): Buffer => Buffer.from(hkdfSync('sha256', secret, salt, use, length));
  const header = Buffer.concat([mark, salt, derived('cloister/1 state check', 32)]);
  if (!isNew && !header.equals(found))
    throw new Failure(
      'option-invalid',
      `The state on ${name} is sealed to another image, TPM or study file, and was left as it is. Start it with those, or attach a blank disk.`,
    );
  const key = derived('cloister/1 state key', 64).toString('hex');
  const sectors = Math.floor(bytes / sectorBytes) - headerSectors;
  const device = mapDevice('crypt', sectors, `aes-xts-plain64 ${key} 0 ${disk} ${headerSectors}`);
  if (isNew) {
    // Last comes the header: a disk whose formatting was cut off is still blank.
    execFileSync('/sbin/mke2fs', ['-q', '-F', '-t', 'ext4', '-m', '0', device], { stdio: 'inherit' });
    writeFileSync(disk, header, { flag: 'r+', flush: true });
  }
  return device;
}
