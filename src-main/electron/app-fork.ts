// Chooses how the app starts its child processes. They are Electron utility processes, except that processes which hold patient records run
// in the enclave's own executable if the package has one (docs/design.md#confinement).

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { enclaveProgram } from '../../src-enclave/common/base/enclave-program.ts';
import type { Fork } from '../../src-enclave/workflows/host/enclave-process.ts';
import { programFork } from '../../src-enclave/workflows/host/node-fork.ts';

/** These programs hold patient records or a study office's key. */
const holdingSecrets: ReadonlySet<string> = new Set(['enclave.js', 'hospital.js', 'office-link.js']);

export function appFork(utilityFork: Fork, appProgram = process.execPath): Fork {
  const program = join(dirname(appProgram), enclaveProgram);
  if (!existsSync(program)) return utilityFork;
  const ownFork = programFork(program);
  return (options) => {
    if (!holdingSecrets.has(basename(options.modulePath))) return utilityFork(options);
    // Plain Node cannot read from an asar archive, so it gets the unpacked copy.
    const modulePath = options.modulePath.replace(/app\.asar(?=[\\/]dist[\\/][^\\/]+$)/, 'app.asar.unpacked');
    return ownFork({ ...options, modulePath });
  };
}
