// The entry point of the client enclave, the app's process that reads records, holds models and trains. It takes its data folder as an
// argument, confines itself to that folder, and serves calls from its parent process.

import { parseArgs } from 'node:util';
import { guardRows } from '../../security/confinement/row-guard.ts';
import { simulate } from '../../workflows/simulation/simulate.ts';
import { confineEnclave } from '../support/confined.ts';
import { watchForBugs } from '../support/uncaught-errors.ts';
import { openParentPort } from '../../common/base/enclave-port.ts';
import { enclaveExitCodes } from '../support/exit-codes.ts';
import { startEnclave } from './start-enclave.ts';

function dataRootArgument(): string | null {
  try {
    const { values } = parseArgs({ options: { 'data-root': { type: 'string' } }, strict: false });
    const dataRoot = values['data-root'];
    return typeof dataRoot === 'string' && dataRoot !== '' ? dataRoot : null;
  } catch {
    return null;
  }
}

guardRows();
watchForBugs();

const port = openParentPort();
const dataRoot = dataRootArgument();
if (port === null || dataRoot === null) process.exit(enclaveExitCodes.badStart);
await startEnclave({
  port,
  dataRoot,
  confine: async () => await confineEnclave(dataRoot),
  simulate,
  exit: () => process.exit(enclaveExitCodes.ok),
});
