// Small sealed files, read and written whole: the state of an import under way.

import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncFolder } from '../base/atomic-file.ts';
import { asFailure, Failure } from '../base/failure.ts';
import { rename } from '../base/rename.ts';
import { createSealed, readSealed } from './sealed-stream.ts';

/** Replaces the file; after a crash the old or the new one is there, whole. @throws Failure disk-full, no-permission. */
export async function writeSealedFile(path: string, key: Uint8Array, bytes: Uint8Array): Promise<void> {
  const temporary = `${path}.tmp`;
  await rm(temporary, { force: true });
  const writer = await createSealed(temporary, key);
  try {
    await writer.write(bytes);
    await writer.finish();
    await rename(temporary, path);
    await syncFolder(dirname(path));
  } catch (error) {
    await writer.discard();
    throw asFailure(error, 'writing stored data', 'try again');
  }
}

/** Null where there is none. @throws Failure dataset-damaged. */
export async function readSealedFile(path: string, key: Uint8Array): Promise<Buffer | null> {
  const pieces: Uint8Array[] = [];
  try {
    for await (const piece of readSealed(path, key)) pieces.push(piece);
  } catch (error) {
    if (error instanceof Failure && error.code === 'dataset-missing') return null;
    throw error;
  }
  return Buffer.concat(pieces);
}
