// Manages the folders of unfinished downloads: it locks one while a process uses it, lists them with their size on disk, and removes them.

import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, rmdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

import { hasCode, whileDoing } from '../../../common/base/failure.ts';
import { isLockFile, withFolderLock } from '../../../common/base/folder-lock.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import { parseState } from './download-state.ts';

export type PartialDownload = { readonly repo: string; readonly sizeBytes: number; readonly folder: string };

export async function partialDownloads(downloads: string): Promise<readonly PartialDownload[]> {
  if (!existsSync(downloads)) return [];
  const found: PartialDownload[] = [];
  for (const name of (await readdir(downloads)).sort()) {
    const folder = join(downloads, name);
    const state = parseState(await readFile(join(folder, 'download.json'), 'utf8').catch(() => null));
    if (state !== null) found.push({ repo: state.repo, sizeBytes: await sizeOf(folder), folder });
  }
  return found;
}

/** After a failure with one of these codes, a download can never become a usable model. */
const unrecoverableCodes = ['model-unsupported', 'model-pickled', 'model-corrupt', 'tokenizer-invalid'];

/**
 * Runs `work` while no other process can use a download's folder. The download is deleted afterwards, unless `work` fails and can be resumed.
 * @throws Failure data-folder-in-use, no-permission, disk-full, and what `work` throws.
 */
export async function withDownloadFolder<Result>(
  { folder, repo }: Pick<PartialDownload, 'folder' | 'repo'>,
  work: () => Promise<Result>,
): Promise<Result> {
  await whileDoing(`downloading ${repo}`, mkdir(folder, { recursive: true }), 'try again');
  try {
    return await withFolderLock(folder, failureMessage('hubAlreadyDownloading', { repo }), async () => {
      try {
        const result = await work();
        await removeAllButLock(folder);
        return result;
      } catch (error) {
        if (hasCode(error, ...unrecoverableCodes)) await removeAllButLock(folder);
        throw error;
      }
    });
  } finally {
    // This removes only an empty folder, so a resumable download and another process's lock stay.
    await rmdir(folder).catch(() => undefined);
  }
}

async function removeAllButLock(folder: string): Promise<void> {
  for (const name of await readdir(folder))
    if (!isLockFile(name)) await rm(join(folder, name), { recursive: true, force: true });
}

/** Deletes the partial downloads of a hub model. Returns false if there are none. @throws Failure data-folder-in-use. */
export async function removePartial(downloads: string, repo: string): Promise<boolean> {
  const parts = (await partialDownloads(downloads)).filter((part) => part.repo.toLowerCase() === repo.toLowerCase());
  for (const part of parts) await withDownloadFolder(part, async () => undefined);
  return parts.length > 0;
}

async function sizeOf(folder: string): Promise<number> {
  const entries = await readdir(folder, { withFileTypes: true, recursive: true });
  const sizes = await Promise.all(
    entries
      .filter((entry) => entry.isFile())
      .map(async (entry) => (await stat(join(entry.parentPath, entry.name))).size),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}
