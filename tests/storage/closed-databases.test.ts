import { globSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { releaseClosedDatabases } from '../../src-enclave/storage/closed-databases.ts';
import { openVaultDatabase } from '../../src-enclave/storage/vault-database.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

function openFilesIn(folder: string): readonly string[] {
  return globSync('/proc/self/fd/*').flatMap((link) => {
    try {
      return [readlinkSync(link)].filter((path) => path.startsWith(folder));
    } catch {
      return [];
    }
  });
}

it.runIf(process.platform === 'linux')('no file of a closed database stays open', async () => {
  const folder = temporaryFolder();
  const database = openVaultDatabase(join(folder, 'registry.db'), new Uint8Array(32));
  expect(openFilesIn(folder)).toHaveLength(3);
  database.close();
  await releaseClosedDatabases();
  expect(openFilesIn(folder)).toEqual([]);
});
