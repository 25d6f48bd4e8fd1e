// Adds a governance record. It is written to the audit log first and stored afterwards.

import type { AuditEvent } from '../protocol/datasets/audit-event.ts';
import type { GovernanceRecord } from '../protocol/datasets/records.ts';
import type { HospitalData } from './hospital-data.ts';

/** @throws Failure record-invalid, record-missing, or disk-full if it cannot be logged. The record is not stored in any of these cases. */
export async function addRecord({ records, log }: HospitalData, body: unknown, nowMs: number) {
  const { record } = records.check(body);
  await log.append(auditOf(record));
  return records.add(body, nowMs);
}

function auditOf(record: GovernanceRecord): AuditEvent {
  const common = { role: 'steward', outcome: 'done', object: { kind: record.kind, id: record.id } } as const;
  return record.kind === 'consent'
    ? { action: 'consent.recorded', ...common, study: record.study, ids: { dataset: record.dataset } }
    : { action: `${record.kind}.recorded`, ...common };
}
