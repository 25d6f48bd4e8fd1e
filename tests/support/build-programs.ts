// Run by ./built-programs.ts: bundles the programs that tests start into the folder it is given.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { commandConfig, hospitalConfig } from '../../build/configs.ts';
import { retryWhileHeld } from '../../src-enclave/common/base/rename.ts';
import { discardFolder } from '../../src-enclave/common/base/discard-folder.ts';

const [, , folder = ''] = process.argv;
const staging = `${folder}-${process.pid}`;
const ofTests = ['small-enclave', 'short-enclave', 'confined-program'].map((name) => [
  name,
  `tests/support/${name}.ts`,
]);
await build(commandConfig(Object.fromEntries(ofTests), staging));
await build(hospitalConfig(staging));
await retryWhileHeld(() =>
  rename(staging, folder).catch((error: unknown) => {
    // If the folder exists, another test was faster.
    if (!existsSync(folder)) throw error;
  }),
);
discardFolder(staging);

// Of sources that have changed since; what another run of tests may use stays.
const hourMs = 3_600_000;
for (const name of readdirSync(dirname(folder))) {
  const path = join(dirname(folder), name);
  if (statSync(path).mtimeMs < Date.now() - hourMs) discardFolder(path);
}
