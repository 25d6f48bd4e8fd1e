// Keeps the state on a disk that the operator holds but cannot read: ext4 inside dm-crypt (Linux, admin-guide/device-mapper/dm-crypt),
// under a key that the TPM releases only to this image. The key also depends on the study file. Otherwise the operator could boot the same
// image with their own office key and request the results.

import { execFileSync } from 'node:child_process';
import { createHash, hkdfSync } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { Failure } from '../../base/failure.ts';
import { defaultTpm } from '../../server/evidence/provider.ts';
import { sealedKey } from '../../server/evidence/tpm.ts';
import { imagePcrs } from '../unified-image.ts';
import { mapDevice } from './linux.ts';
import { claimDisk, headerSectors, writeHeader } from './state-header.ts';

const sectorBytes = 512;
const minDiskBytes = 1 << 26;

/**
 * Returns the size of a disk in bytes.
 * @throws Failure option-invalid if the machine has no such disk.
 */
export function diskBytes(name: string): number {
  const size = `/sys/block/${name}/size`;
  if (existsSync(size)) return Number(readFileSync(size, 'utf8')) * sectorBytes;
  throw new Failure(
    'option-invalid',
    `This machine has no disk named ${name}. Attach the disk, or specify a different name.`,
  );
}

/**
 * Opens the encrypted state disk. Only a blank disk is ever formatted.
 * @returns The device that holds the file system.
 * @throws Failure.
 */
export async function openStateDisk(name: string, studyFile: Uint8Array): Promise<string> {
  const [disk, bytes] = [`/dev/${name}`, diskBytes(name)];
  if (bytes < minDiskBytes) throw new Failure('option-invalid', `The state disk ${name} must be at least 64 MiB.`);
  const { salt, check } = claimDisk(disk);
  const secret = await sealedKey(defaultTpm, imagePcrs, createHash('sha256').update(studyFile).digest());
  const derived = (use: string, length: number): Buffer => Buffer.from(hkdfSync('sha256', secret, salt, use, length));
  const ownCheck = derived('cloister/1 state check', 32);
  if (check !== null && !check.equals(ownCheck))
    throw new Failure(
      'option-invalid',
      `The state disk ${name} was encrypted for a different image, TPM or study file, and was not changed. Start the machine with the original image, TPM and study file, or attach a blank disk.`,
    );
  const key = derived('cloister/1 state key', 64).toString('hex');
  const sectors = Math.floor(bytes / sectorBytes) - headerSectors;
  const device = mapDevice('crypt', sectors, `aes-xts-plain64 ${key} 0 ${disk} ${headerSectors}`);
  if (check === null) {
    execFileSync('/sbin/mke2fs', ['-q', '-F', '-t', 'ext4', '-m', '0', device], { stdio: 'inherit' });
    writeHeader(disk, salt, ownCheck);
  }
  return device;
}
