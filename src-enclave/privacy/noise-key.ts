// Where a run keeps the key of its noise while it may still go on.

import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../base/atomic-file.ts';
import { Failure, hasCode } from '../base/failure.ts';
import { newNoiseKey } from './noise.ts';

export const noiseKeyFile = 'noise-key';

export const hasNoiseKey = (folder: string): boolean => existsSync(join(folder, noiseKeyFile));

/** The key in this folder; a new one where there is none. @throws Failure run-invalid for a file that is none. */
export async function noiseKeyIn(folder: string): Promise<Uint8Array> {
  const path = join(folder, noiseKeyFile);
  try {
    const key = await readFile(path);
    if (key.length === 32) return key;
  } catch (error) {
    if (!hasCode(error, 'ENOENT')) throw error;
    const key = newNoiseKey();
    await writeFileAtomically(path, key, 0o600);
    return key;
  }
  throw new Failure('run-invalid', `The noise key in ${folder} is damaged, so this run cannot go on. Start a new one.`);
}

/** Call it when nothing more is trained: with the key, noise could be taken off again. */
export async function forgetNoiseKey(folder: string): Promise<void> {
  await rm(join(folder, noiseKeyFile), { force: true });
}
