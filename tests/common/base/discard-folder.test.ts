import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { discardFolder } from '../../../src-enclave/common/base/discard-folder.ts';
import { openVaultDatabase } from '../../../src-enclave/security/storage/vault-database.ts';
import { areModesEnforced } from '../../support/capabilities.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('removes a folder with its contents', () => {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'Cache'));
  writeFileSync(join(folder, 'Cache', 'index'), '');
  discardFolder(folder);
  expect(existsSync(folder)).toBe(false);
});

it.runIf(areModesEnforced || process.platform === 'win32')('leaves a folder that the system refuses to delete', () => {
  const folder = temporaryFolder();
  // An open database, as in Chromium's profile, stops Windows. The mode stops other systems.
  const database = openVaultDatabase(join(folder, 'Cookies'), new Uint8Array(32));
  chmodSync(folder, 0o500);
  onTestFinished(() => {
    chmodSync(folder, 0o700);
    database.close();
  });
  discardFolder(folder);
  expect(existsSync(folder)).toBe(true);
});
