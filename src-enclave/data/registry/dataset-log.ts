// Writes the audit entries for what a steward does with the rows of a dataset version.

import type { AuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import type { DatasetCard } from '../../common/schemas/datasets/dataset.ts';
import type { AuditLog } from '../../security/ledger/audit-log.ts';

/** Call it before the action, so that none goes unlogged. @throws Failure disk-full. */
export async function logOnVersion(
  log: AuditLog,
  { dataset, version }: Pick<DatasetCard, 'dataset' | 'version'>,
  action: AuditEvent['action'],
  counts: Readonly<Record<string, number>> = {},
): Promise<void> {
  const object = { kind: 'dataset', id: dataset };
  await log.append({ action, role: 'steward', outcome: 'done', object, counts: { ...counts, version } });
}
