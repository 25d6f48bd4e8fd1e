// Keeps the state on a disk that the operator holds but cannot read: ext4 inside dm-crypt (Linux, admin-guide/device-mapper/dm-crypt),
// under a key that the TPM releases only to this image. The key also depends on the study file. Otherwise the operator could boot the same
// image with their own office key and request the results.

import { execFileSync } from 'node:child_process';
import { createHash, hkdfSync } from 'node:crypto';
import { basename } from 'node:path';
import { Failure } from '../../../../common/base/failure.ts';
import { defaultTpm } from '../../../../federation/server/evidence/provider.ts';
import { sealedKey } from '../../../../federation/server/evidence/tpm.ts';
import { imagePcrs } from '../unified-image.ts';
import { diskBytes, sectorBytes } from './disks.ts';
import { mapDevice } from './linux.ts';
import { claimDisk, headerSectors, writeHeader } from './state-header.ts';

const minDiskBytes = 1 << 26;

/**
 * Opens the encrypted state disk. Only a blank disk is ever formatted.
 * @returns The device that holds the file system.
 * @throws Failure.
 */
export async function openStateDisk(disk: string, studyFile: Uint8Array): Promise<string> {
  const [name, bytes] = [basename(disk), diskBytes(disk)];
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
