import { expect, it } from 'vitest';
import { dataFolders } from '../../../src-enclave/common/base/data-root.ts';
import { noBytes } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { sentInStudy } from '../../../src-enclave/programs/cli/study/run-hospital-process.ts';
import { openAuditLog } from '../../../src-enclave/security/ledger/audit-log.ts';
import { EgressLog } from '../../../src-enclave/security/ledger/egress.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('counts the bytes of every invocation in a study, and of no other study', async () => {
  const dataRoot = temporaryFolder();
  const log = openAuditLog(dataFolders(dataRoot).ledger, Date.now);
  const send = async (study: string, adapters: number): Promise<void> => {
    const sent = { ...noBytes, adapters };
    await new EgressLog(study, log).take({ enclave: sent, relay: sent, received: 0 });
  };
  expect(await sentInStudy('pilot', 40, { dataRoot })).toBe(40);
  await send('pilot', 9000);
  await send('other', 500);
  await send('pilot', 40);
  expect(await sentInStudy('pilot', 40, { dataRoot })).toBe(9040);
});
