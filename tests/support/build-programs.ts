// Run by ./built-programs.ts: bundles the programs that tests start into the folder it is given.

import { readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { commandConfig, hospitalConfig } from '../../build/configs.ts';

const [, , folder = ''] = process.argv;
const staging = `${folder}-${process.pid}`;
const ofTests = ['small-enclave', 'short-enclave', 'confined-program'].map((name) => [
  name,
  `tests/support/${name}.ts`,
]);
await build(commandConfig(Object.fromEntries(ofTests), staging));
await build(hospitalConfig(staging));
try {
  renameSync(staging, folder);
} catch {
  // Another test was faster.
  rmSync(staging, { recursive: true, force: true });
}

// Of sources that have changed since; what another run of tests may use stays.
const hourMs = 3_600_000;
for (const name of readdirSync(dirname(folder))) {
  const path = join(dirname(folder), name);
  if (statSync(path).mtimeMs < Date.now() - hourMs) rmSync(path, { recursive: true, force: true });
}
