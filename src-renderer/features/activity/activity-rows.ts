// Pure helpers that turn activity entries into table rows, filter them by kind and export them as CSV. Rows are numbered, so that entries
// from the same millisecond have distinct keys.

import { activityEntrySchema, type ActivityEntry } from '../../../src-main/contract/index.ts';
import { toCsv } from '../../components/charts/csv.ts';

export type ActivityKind = ActivityEntry['kind'];
export type ActivityRow = ActivityEntry & { readonly key: string };

export const activityKinds: readonly ActivityKind[] = activityEntrySchema.shape.kind.options;

export function activityRows(entries: readonly ActivityEntry[], kind: ActivityKind | 'all'): readonly ActivityRow[] {
  return entries
    .map((entry, index) => ({ ...entry, key: String(index) }))
    .filter((row) => kind === 'all' || row.kind === kind);
}

/** Returns the kinds that occur in the entries, in the contract's order, so that the filter offers no option without matches. */
export function kindsOf(entries: readonly ActivityEntry[]): readonly ActivityKind[] {
  const present = new Set(entries.map(({ kind }) => kind));
  return activityKinds.filter((kind) => present.has(kind));
}

/** Formats entries as CSV. Times are in UTC, so that logs from several computers can be compared. */
export function activityCsv(rows: readonly ActivityEntry[]): string {
  return toCsv([
    ['time_utc', 'what', 'object', 'outcome', 'code'],
    ...rows.map(({ atMs, kind, object, outcome, code }) => [new Date(atMs).toISOString(), kind, object, outcome, code]),
  ]);
}
