// Decides which audit events are lasting. Withdrawals, release checks, privacy accounts and restores depend on them, so the log's retention
// keeps them and the stored data has a copy.

import type { ReadAuditEvent } from '../../common/schemas/datasets/audit-event.ts';

const lastingActions = /^(privacy\.|adapter\.|(records|consent)\.withdrawn$|dataset\.removed$|data\.reconciled$)/;

export function isLasting({ action, outcome, ids, hashes }: ReadAuditEvent): boolean {
  if (hashes?.['attachment'] !== undefined || hashes?.['origin'] !== undefined) return true;
  const isTraining = action.startsWith('run.') && ids?.['dataset'] !== undefined && ids['kind'] !== 'evaluate';
  return isTraining ? outcome !== 'refused' : lastingActions.test(action);
}
