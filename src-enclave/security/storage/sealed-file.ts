// Reads and writes small encrypted files in one piece, such as the state of an import in progress.

import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { asFailure, Failure } from '../../common/base/failure.ts';
import { rename } from '../../common/base/rename.ts';
import { createSealed, readSealed } from './sealed-stream.ts';

/**
 * Replaces the file atomically, so that a crash leaves either the old or the new version.
 * @throws Failure disk-full, no-permission.
 */
export async function writeSealedFile(
  path: string,
  key: Uint8Array,
  content: Uint8Array | AsyncIterable<Uint8Array>,
): Promise<void> {
  const temporary = `${path}.tmp`;
  await rm(temporary, { force: true });
  const writer = await createSealed(temporary, key);
  try {
    for await (const piece of content instanceof Uint8Array ? [content] : content) await writer.write(piece);
    await writer.finish();
    await rename(temporary, path);
    await syncFolder(dirname(path));
  } catch (error) {
    await writer.discard();
    throw asFailure(error, 'writing stored data', 'try again');
  }
}

/**
 * Returns null if the file does not exist.
 * @throws Failure dataset-damaged.
 */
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
