// A process that opens a chain, appends once, closes it and prints how that ended. Argument: folder.

import { Failure } from '../../../../src-enclave/common/base/failure.ts';
import { openAuditChain } from '../../../../src-enclave/security/ledger/audit-chain.ts';
import { event } from './chains.ts';

// No mode stops root. The user changes only after the imports, because `nobody` may be unable to read the checkout.
const nobody = 65_534;
if (process.getuid?.() === 0) process.setuid?.(nobody);

try {
  const chain = await openAuditChain(process.argv[2] ?? '', { nowMs: () => Date.now() });
  await chain.append(event());
  await chain.close();
  process.stdout.write('done\n');
} catch (error) {
  process.stdout.write(`${error instanceof Failure ? error.code : String(error)}\n`);
}
