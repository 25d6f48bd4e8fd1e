// Stores the secret key of a run's DP-SGD noise for as long as the run can be resumed.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically, sealEarlierFile } from '../../common/base/atomic-file.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { newNoiseKey } from './noise.ts';
import { readIfThere } from '../../common/base/read-if-exists.ts';

export const noiseKeyFile = 'noise-key';

export const hasNoiseKey = (folder: string): boolean => existsSync(join(folder, noiseKeyFile));

/** Returns the key in this folder, and creates one if there is none. @throws Failure run-invalid if the file is damaged. */
export async function noiseKeyIn(folder: string): Promise<Uint8Array> {
  const path = join(folder, noiseKeyFile);
  await sealEarlierFile(path);
  const stored = await readIfThere(path);
  const key = stored ?? newNoiseKey();
  if (stored === null) await writeFileAtomically(path, key, 0o600);
  if (key.length === 32) return key;
  throw failureFor('run-invalid', 'noiseKeyDamaged', { folder });
}

/** Deletes the key. Call this when training has ended, because anyone with the key could regenerate the noise and subtract it. */
export async function forgetNoiseKey(folder: string): Promise<void> {
  await rm(join(folder, noiseKeyFile), { force: true });
}
