import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { sourceOptions } from '../../../src-enclave/common/base/source-program.ts';
import { hasLibc } from '../../../src-enclave/security/confinement/libc.ts';

it.runIf(hasLibc).each([
  ['computing', 'no-cuda', false],
  ['computing', 'root', true],
  ['relay', 'user', true],
  ['relay', 'root', false],
])('lets a driver name its threads, and write nothing else in /proc (%s, %s): %s', async (role, computer, threads) => {
  const words = [...sourceOptions, join(import.meta.dirname, 'cuda-program.ts'), role, computer];
  const { stdout } = await promisify(execFile)(process.execPath, words, { env: { CLOISTER_CONFINEMENT: 'required' } });
  expect(JSON.parse(stdout)).toEqual({ threads, rest: false });
});
