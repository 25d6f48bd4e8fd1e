import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { releaseClosedDatabases } from '../../../src-enclave/security/storage/closed-databases.ts';
import { openVaultDatabase } from '../../../src-enclave/security/storage/vault-database.ts';
import { openFilesIn } from '../../support/open-files.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { hasProcFolder } from '../../support/capabilities.ts';

it.runIf(hasProcFolder)('no file of a closed database stays open', async () => {
  const folder = temporaryFolder();
  const database = openVaultDatabase(join(folder, 'registry.db'), new Uint8Array(32));
  expect(openFilesIn(folder)).toHaveLength(3);
  database.close();
  await releaseClosedDatabases();
  expect(openFilesIn(folder)).toEqual([]);
});

it('the folder of a closed database can be deleted, also on Windows', async () => {
  const folder = temporaryFolder();
  openVaultDatabase(join(folder, 'registry.db'), new Uint8Array(32)).close();
  await releaseClosedDatabases();
  expect(() => rmSync(folder, { recursive: true })).not.toThrow();
});
