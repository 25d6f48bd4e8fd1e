// Lists interrupted downloads with their size on disk, and removes them.

import { existsSync } from 'node:fs';
import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';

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

const unrecoverableCodes: ReadonlySet<string> = new Set([
  'model-unsupported',
  'model-pickled',
  'model-corrupt',
  'tokenizer-invalid',
]);

/** Deletes a failed download if the failure code means that it can never become a usable model. Resumable downloads are kept. */
export async function discardIfUnrecoverable(folder: string, code: string): Promise<void> {
  if (unrecoverableCodes.has(code)) await rm(folder, { recursive: true, force: true });
}

/** Deletes the partial downloads of a hub model. Returns false if there are none. */
export async function removePartial(downloads: string, repo: string): Promise<boolean> {
  const parts = (await partialDownloads(downloads)).filter((part) => part.repo.toLowerCase() === repo.toLowerCase());
  for (const { folder } of parts) await rm(folder, { recursive: true, force: true });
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
