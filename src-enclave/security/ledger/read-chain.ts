// Reads entries of a chain, even while another process is writing to it. Lines are only checked individually; verify-chain.ts checks the
// integrity of the whole chain.

import { asFailure, hasCode, type Failure } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { type AuditRecord, decodeLine, maxLineBytes, type RecordEvent } from './record.ts';
import { listSegments, readFirstLine, readSegment } from './segments.ts';

export type AuditEntry = {
  readonly index: number;
  /** The time of the entry, in UTC. */
  readonly at: string;
  readonly hash: string;
  readonly event: RecordEvent;
};

export type EntryRange = {
  /** The first index to return. Entries that retention removed are skipped. */
  readonly from?: number;
  /** The maximum number of entries to return, at most 10,000. */
  readonly limit?: number;
};

const maxEntries = 10_000;

export function newerChain(): Failure {
  return failureFor('state-newer', 'auditNewer');
}

export function noChain(folder: string): Failure {
  return failureFor('run-missing', 'auditMissing', { folder });
}

/** @param index The first entry that cannot be trusted. */
export function brokenChain(index: number): Failure {
  return failureFor('run-invalid', 'auditEntryChanged', { entry: index });
}

/** Yields records in order, holding one segment in memory at a time. A last line that is still being written is ignored. */
export async function* readRecords(folder: string, from = 1): AsyncGenerator<AuditRecord> {
  const segments = await listSegments(folder);
  if (segments.length === 0) throw noChain(folder);
  let next: number | null = null;
  for (const segment of segments.slice(await segmentOf(folder, segments, from))) {
    const found = await readSegment(folder, segment);
    if (found === null) throw brokenChain(next ?? from);
    for (const line of found.lines) {
      const record = decodeLine(line);
      if (record === 'newer') throw newerChain();
      if (record === null || (next !== null && record.index !== next)) throw brokenChain(next ?? from);
      next = record.index + 1;
      if (record.index >= from) yield record;
    }
  }
}

/** Returns the list position of the segment that holds `index`, by binary search over the segments' first lines. */
async function segmentOf(folder: string, segments: readonly number[], index: number): Promise<number> {
  let low = 0;
  let high = segments.length - 1;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    const line = await readFirstLine(folder, segments[middle] ?? 0, maxLineBytes);
    const record = line === null ? null : decodeLine(line);
    if (record === 'newer') throw newerChain();
    // The last segment may exist but have no line yet.
    if (record === null || record.index > index) high = middle - 1;
    else low = middle;
  }
  return low;
}

/** @throws Failure run-missing, run-invalid, state-newer, no-permission. */
export async function readEntries(folder: string, { from = 1, limit = 100 }: EntryRange): Promise<AuditEntry[]> {
  if (!Number.isSafeInteger(from) || from < 1) throw new RangeError(`from must be a positive integer, got ${from}`);
  if (!Number.isSafeInteger(limit) || limit < 1 || limit > maxEntries)
    throw new RangeError(`limit must be an integer from 1 to ${maxEntries}, got ${limit}`);
  const entries: AuditEntry[] = [];
  try {
    for await (const record of readRecords(folder, from)) {
      entries.push(entryOf(record));
      if (entries.length === limit) break;
    }
  } catch (error) {
    throw asReadFailure(error);
  }
  return entries;
}

export function entryOf({ index, at, hash, event }: AuditRecord): AuditEntry {
  return { index, at, hash, event };
}

/**
 * Returns the index of the last record.
 * @throws The same failures as `readEntries`.
 */
export async function readLastIndex(folder: string): Promise<number> {
  try {
    const segments = await listSegments(folder);
    for (const segment of segments.toReversed()) {
      const lines = (await readSegment(folder, segment))?.lines ?? [];
      const [first, last] = [lines[0], lines.at(-1)].map((line) => (line === undefined ? null : decodeLine(line)));
      if (first === 'newer') throw newerChain();
      // The newest segment may have no line yet.
      if (lines.length === 0 && segment === segments.at(-1)) continue;
      if (!first || first.event.kind !== 'segment' || !last || last === 'newer') throw brokenChain(1);
      return last.index;
    }
  } catch (error) {
    throw asReadFailure(error);
  }
  throw noChain(folder);
}

export function asReadFailure(error: unknown): unknown {
  // Retention removed a segment after it was listed and before it was read.
  if (hasCode(error, 'ENOENT')) return failureFor('run-busy', 'auditChangedWhileRead', {}, { cause: error });
  return asFailure(error, 'reading the audit log', 'try again');
}
