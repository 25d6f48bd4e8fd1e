// The records that a model's release consults, on a computer without withdrawals.

import { openAuditLog } from '../../src-enclave/security/ledger/audit-log.ts';
import type { LocalRecords } from '../../src-enclave/workflows/runs/release/withdrawals.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const emptyRecords = (): LocalRecords => ({
  log: openAuditLog(temporaryFolder(), () => Date.now()),
  lookUp: async () => await Promise.resolve({ certificates: [], close: [] }),
});
