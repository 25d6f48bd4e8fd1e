// Decides which old segments may be deleted, and deletes them. A signed entry announces the removal first, because an entry without a
// removal is harmless, whereas a removal without an entry breaks the chain.

import { rm } from 'node:fs/promises';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { brokenChain } from './read-chain.ts';
import { type AuditRecord, decodeLine, type Retention } from './record.ts';
import { listSegments, readSegment, segmentPath } from './segments.ts';

type RetentionPlan = Omit<Retention, 'kind' | 'signature'>;

/**
 * Selects the oldest segments whose entries are all before `beforeMs`, or returns null if there are none. It keeps the open segment, and
 * everything from each of these onwards:
 * - the newest segment with a withdrawal, because that entry shows that older stored data lacks it;
 * - the first segment with a withdrawal, erasure or exact sum that can be applied again after a restore (registry/history);
 * - the first segment that records a privacy budget or spending from one (registry/privacy-account.ts).
 */
export async function planRetention(
  folder: string,
  beforeMs: number,
  openSegment: number,
): Promise<RetentionPlan | null> {
  const old: { readonly segment: number; readonly first: AuditRecord; readonly last: AuditRecord }[] = [];
  let newestWithdrawal = 0;
  let firstNeeded = Infinity;
  let areOld = true;
  for (const segment of await listSegments(folder)) {
    const lines = (await readSegment(folder, segment))?.lines ?? [];
    const records = lines.flatMap((line) => {
      const record = decodeLine(line);
      return record === null || record === 'newer' ? [] : [record];
    });
    const first = records[0];
    const last = records.at(-1);
    if (first === undefined || last === undefined || records.length !== lines.length)
      throw brokenChain((old.at(-1)?.last.index ?? 0) + 1);
    if (records.some(isWithdrawal)) newestWithdrawal = segment;
    if (records.some(isPrivacyEvent) || records.some(isRepeatableWithdrawal))
      firstNeeded = Math.min(firstNeeded, segment);
    areOld &&= segment < openSegment && records.every((one) => Date.parse(one.at) < beforeMs);
    if (areOld) old.push({ segment, first, last });
  }
  const removable = old.filter(
    ({ segment }) => (newestWithdrawal === 0 || segment < newestWithdrawal) && segment < firstNeeded,
  );
  const oldest = removable[0];
  const newest = removable.at(-1);
  if (oldest === undefined || newest === undefined) return null;
  return {
    segments: { first: oldest.segment, last: newest.segment },
    entries: { first: oldest.first.index, last: newest.last.index },
    lastHash: newest.last.hash,
  };
}

function isWithdrawal({ event }: AuditRecord): boolean {
  return event.kind === 'event' && event.action === 'records.withdrawn';
}

function isRepeatableWithdrawal({ event }: AuditRecord): boolean {
  if (event.kind !== 'event') return false;
  if (event.action === 'records.withdrawn') return event.hashes?.['attachment'] !== undefined;
  const { withdrawals = 0, decisions = 0 } = event.counts ?? {};
  return (
    ['dataset.removed', 'consent.withdrawn', 'decisions.recorded', 'sum.recorded'].includes(event.action) ||
    withdrawals + decisions > 0
  );
}

function isPrivacyEvent({ event }: AuditRecord): boolean {
  return event.kind === 'event' && event.action.startsWith('privacy.');
}

/** Deletes segments oldest first, so that a crash still leaves a contiguous sequence. */
export async function removeSegments(folder: string, last: number): Promise<void> {
  for (const segment of await listSegments(folder))
    if (segment <= last) await rm(segmentPath(folder, segment), { force: true });
  await syncFolder(folder);
}
