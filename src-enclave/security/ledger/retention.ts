// Decides which old segments may be deleted, and deletes them. A signed entry announces the removal first, because an entry without a
// removal is harmless, whereas a removal without an entry breaks the chain.

import { rm } from 'node:fs/promises';
import { syncFolder } from '../../common/base/atomic-file.ts';
import { isLasting } from './lasting-events.ts';
import { brokenChain } from './read-chain.ts';
import { type AuditRecord, decodeLine, type Retention } from './record.ts';
import { listSegments, readSegment, segmentPath } from './segments.ts';

type RetentionPlan = Omit<Retention, 'kind' | 'signature'>;

/**
 * Selects the oldest segments whose entries are all before `beforeMs`, or returns null if there are none. It keeps the open segment, and
 * everything from the first segment with a lasting event onwards.
 */
export async function planRetention(
  folder: string,
  beforeMs: number,
  openSegment: number,
): Promise<RetentionPlan | null> {
  const old: { readonly segment: number; readonly first: AuditRecord; readonly last: AuditRecord }[] = [];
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
    const isNeeded = records.some(({ event }) => event.kind === 'event' && isLasting(event));
    if (isNeeded || segment >= openSegment || !records.every(({ at }) => Date.parse(at) < beforeMs)) break;
    old.push({ segment, first, last });
  }
  const oldest = old[0];
  const newest = old.at(-1);
  if (oldest === undefined || newest === undefined) return null;
  return {
    segments: { first: oldest.segment, last: newest.segment },
    entries: { first: oldest.first.index, last: newest.last.index },
    lastHash: newest.last.hash,
  };
}

/** Deletes segments oldest first, so that a crash still leaves a contiguous sequence. */
export async function removeSegments(folder: string, last: number): Promise<void> {
  for (const segment of await listSegments(folder))
    if (segment <= last) await rm(segmentPath(folder, segment), { force: true });
  await syncFolder(folder);
}
