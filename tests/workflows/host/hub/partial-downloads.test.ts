import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { RemoteFailure } from '../../../../src-enclave/common/ipc/contract.ts';
import {
  partialDownloads,
  removePartial,
  withDownloadFolder,
} from '../../../../src-enclave/workflows/host/hub/partial-downloads.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const commit = 'a'.repeat(40);

function makePart(downloads: string, repo: string): string {
  const folder = join(downloads, repo.replace('/', '--'));
  mkdirSync(join(folder, commit), { recursive: true });
  const state = { version: 1, hub: 'https://huggingface.co', repo, revision: 'main', commit, tags: {} };
  writeFileSync(join(folder, 'download.json'), JSON.stringify(state));
  writeFileSync(join(folder, commit, 'model.safetensors.part'), Buffer.alloc(5000));
  return folder;
}

it('lists partial downloads with their sizes, and removes them by model name', async () => {
  const downloads = temporaryFolder();
  expect(await partialDownloads(join(downloads, 'none'))).toEqual([]);
  makePart(downloads, 'org/first');
  makePart(downloads, 'org/second');
  mkdirSync(join(downloads, 'other'));
  const [first, second, ...more] = await partialDownloads(downloads);
  expect([first?.repo, second?.repo, more]).toEqual(['org/first', 'org/second', []]);
  expect(first?.sizeBytes).toBeGreaterThan(5000);
  expect(await removePartial(downloads, 'Org/First')).toBe(true);
  expect(await removePartial(downloads, 'org/first')).toBe(false);
  expect((await partialDownloads(downloads)).map(({ repo }) => repo)).toEqual(['org/second']);
});

it('keeps a partial download after a recoverable failure, and deletes it after an unrecoverable one', async () => {
  const folder = makePart(temporaryFolder(), 'org/name');
  const failWith = async (code: string) =>
    await withDownloadFolder(
      { folder, repo: 'org/name' },
      async () => await Promise.reject(new RemoteFailure(code, code)),
    );
  await expect(failWith('hub-offline')).rejects.toThrow('hub-offline');
  expect(existsSync(folder)).toBe(true);
  await expect(failWith('model-unsupported')).rejects.toThrow('model-unsupported');
  expect(existsSync(folder)).toBe(false);
});

it('does not remove a download that is still running', async () => {
  const downloads = temporaryFolder();
  await withDownloadFolder({ folder: makePart(downloads, 'org/name'), repo: 'org/name' }, async () => {
    await expect(removePartial(downloads, 'org/name')).rejects.toMatchObject({ code: 'data-folder-in-use' });
    expect(await partialDownloads(downloads)).toHaveLength(1);
  });
});
