// Moves one side of a pad book to another drive, so that only one usable copy remains.

import { cp, mkdir, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { sha256OfFile } from '../../common/base/digest.ts';
import { asFailure, hasCode } from '../../common/base/failure.ts';
import { isFolderTaken } from '../../common/base/folder-lock.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { burnPadBook } from './pad-book.ts';

async function copyVerified(from: string, target: string): Promise<void> {
  await cp(from, target, { recursive: true });
  const file = await open(join(target, 'pad.bin'), 'r+');
  try {
    await file.sync();
  } finally {
    await file.close();
  }
  const [original, copy] = await Promise.all(
    [from, target].map(async (side) => await sha256OfFile(join(side, 'pad.bin'))),
  );
  if (original !== copy) throw failureFor('run-invalid', 'padCopyDiffers');
}

/**
 * Copies the side to the new folder `target`, verifies the copy, and overwrites the original.
 * @throws Failure run-exists, run-invalid, data-folder-in-use, disk-full, no-permission.
 */
export async function movePadBook(from: string, target: string): Promise<void> {
  if (await isFolderTaken(from)) throw failureFor('data-folder-in-use', 'padInUse');
  try {
    await mkdir(target, { mode: 0o700 });
    await copyVerified(from, target).catch(async (error: unknown) => {
      await rm(target, { recursive: true, force: true });
      throw error;
    });
  } catch (error) {
    if (hasCode(error, 'EEXIST')) throw failureFor('run-exists', 'padTargetTaken', { target }, { cause: error });
    throw asFailure(error, 'copying the pad book', 'try again');
  }
  await burnPadBook(from);
}
