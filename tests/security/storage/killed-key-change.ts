// A program that replaces the key of stored data, and kills itself when it is about to rename a file to a path that matches a pattern.

import { promises } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { noKeystore as keystore } from '../../../src-enclave/security/storage/keystore.ts';
import { openVault } from '../../../src-enclave/security/storage/vault.ts';

const [home = '', current = '', next = '', pattern = ''] = process.argv.slice(2);
const { rename } = promises;
promises.rename = async (from, to) => {
  if (new RegExp(pattern).test(String(to))) process.kill(process.pid, 'SIGKILL');
  await rename(from, to);
};
syncBuiltinESMExports();
const vault = await openVault(home, { passphrase: current, keystore });
await vault.replaceKey({ passphrase: next, keystore });
