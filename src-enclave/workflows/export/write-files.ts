// Writes the files of an export either completely or not at all. They are written to a hidden folder next to their destination, synced, and
// then renamed. Existing files are never replaced.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { mkdir, mkdtemp, open, rm, rmdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

import { syncFolder } from '../../common/base/atomic-file.ts';
import { expectRoom, type FreeBytes } from '../../common/base/disk-space.ts';
import { asFailure, hasCode, throwIfCancelled } from '../../common/base/failure.ts';
import { rename } from '../../common/base/rename.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { ExportFile } from './export-parts.ts';

export type WrittenFile = { readonly name: string; readonly sizeBytes: number; readonly sha256: string };

export type WriteControls = {
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: (doneBytes: number, totalBytes: number) => void;
  /** Called after all files are written and before any is moved to its destination. If it throws, the export is discarded. */
  readonly beforeShown?: (files: readonly WrittenFile[]) => Promise<unknown>;
  readonly freeBytes?: FreeBytes;
};

/** The destination of an export. `folder` must be new or empty unless `isShared` is true, in which case it may contain other files. */
type Destination = { readonly folder: string; readonly isShared: boolean };

function expectFree({ folder, isShared }: Destination, files: readonly ExportFile[]): void {
  const isEmpty = (path: string): boolean =>
    !isShared && statSync(path).isDirectory() && readdirSync(path).length === 0;
  const paths = isShared ? files.map(({ name }) => join(folder, name)) : [folder];
  const taken = paths.find((path) => existsSync(path) && !isEmpty(path));
  if (taken !== undefined) throw failureFor('run-exists', 'nameTaken', { name: taken });
}

/**
 * Writes the files and returns their sizes and hashes.
 * @throws Failure run-exists, disk-full, no-permission, option-invalid, cancelled, and whatever the files' `pieces` throw.
 */
export async function writeFiles(
  place: Destination,
  files: readonly ExportFile[],
  controls: WriteControls,
): Promise<readonly WrittenFile[]> {
  const { folder, isShared } = place;
  const parent = isShared ? folder : dirname(folder);
  const totalBytes = files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const made: string[] = [];
  try {
    expectFree(place, files);
    await expectRoom(parent, totalBytes, 'The export', controls.freeBytes);
    await mkdir(parent, { recursive: true });
    const hidden = await mkdtemp(join(parent, '.cloister-export-'));
    made.push(hidden);
    let doneBytes = 0;
    const written: WrittenFile[] = [];
    for (const file of files) {
      const sha256 = await writeOne(join(hidden, file.name), file, (bytes) => {
        throwIfCancelled(controls.signal);
        controls.onProgress?.((doneBytes += bytes), totalBytes);
      });
      written.push({ name: file.name, sizeBytes: file.sizeBytes, sha256 });
    }
    expectFree(place, files);
    await controls.beforeShown?.(written);
    if (isShared) {
      // Move the weights last, so that their presence implies that the export is complete.
      for (const { name } of files.toReversed()) {
        await rename(join(hidden, name), join(folder, name));
        made.push(join(folder, name));
      }
      await rmdir(hidden);
    } else {
      if (existsSync(folder)) await rmdir(folder);
      await rename(hidden, folder);
    }
    await syncFolder(parent);
    return written;
  } catch (error) {
    for (const path of made) await rm(path, { recursive: true, force: true });
    if (hasCode(error, 'ENOTDIR', 'EEXIST'))
      throw failureFor('option-invalid', 'destinationNotFolder', { name: basename(parent) }, { cause: error });
    if (hasCode(error, 'EFBIG')) throw failureFor('disk-full', 'exportFileTooLarge', {}, { cause: error });
    throw asFailure(error, 'exporting the model, so nothing was saved', 'export the model again');
  }
}

async function writeOne(path: string, { pieces }: ExportFile, onBytes: (bytes: number) => void): Promise<string> {
  const hash = createHash('sha256');
  const file = await open(path, 'wx', 0o600);
  try {
    for (const piece of pieces()) {
      await file.writeFile(piece);
      hash.update(piece);
      onBytes(piece.length);
    }
    await file.sync();
  } finally {
    await file.close();
  }
  return hash.digest('hex');
}
