import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { makeNewFolder } from '../../../src-enclave/common/base/new-folder.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('creates a folder with its parents, and refuses one that exists', async () => {
  const folder = join(temporaryFolder(), 'books/study');
  await makeNewFolder(folder);
  expect(existsSync(folder)).toBe(true);
  await expect(makeNewFolder(folder)).rejects.toMatchObject({ code: 'run-exists' });
});
