// Describes for the terminal what reconciling the stored data with the audit log has found.

import type { MissingWithdrawal } from '../../../common/schemas/datasets/records.ts';
import { localTime } from '../../../reports/local-time.ts';

export function describeMissing({ id, kind, dataset, atMs }: MissingWithdrawal): string {
  if (kind === 'restore')
    return `The stored data was restored without its audit log, so withdrawals after ${localTime(atMs)} may be missing, and nothing can be trained or exported. Enter them with cloister consent withdraw. When none is missing, run cloister consent settle ${id}.`;
  return kind === 'erasure'
    ? `The audit log says that ${id} was erased on ${localTime(atMs)}, but its rows are still stored and are now blocked. Erase them with cloister dataset remove ${id}, or keep them with cloister consent settle ${id}.`
    : `The audit log has withdrawal ${id} of ${localTime(atMs)}, but the stored data does not, so ${dataset ?? 'every dataset'} is blocked. Enter it again with cloister consent withdraw, and then run cloister consent settle ${id}.`;
}

export function describeUnknownHistory(sinceMs: number | null = null): readonly string[] {
  if (sinceMs === null) return [];
  return [
    `The history after ${localTime(sinceMs)} may be incomplete, because the stored data was separated from its audit log. Withdrawals, erasures, runs, exports and privacy spending that only that log recorded are unknown here.`,
  ];
}
