// Keeps the audit entries that budget, withdrawal and release checks depend on, so that a repeated check parses only new entries. Nothing
// is stored on disk, where it could be altered apart from the log. A segment that changes in any way but by growing is checked again.

import { stat } from 'node:fs/promises';
import { sha256Hex } from '../../common/base/digest.ts';
import type { ReadAuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import { asReadFailure, brokenChain, newerChain } from './read-chain.ts';
import { decodeLine, type AuditRecord } from './record.ts';
import { listSegments, readSegment, segmentPath } from './segments.ts';

export type HistoryEntry = { readonly hash: string; readonly at: string; readonly event: ReadAuditEvent };

const keptActions = /^(privacy\.|run\.|adapter\.|records\.withdrawn$|data\.(restored|reconciled)$)/;

/** File systems round times, by up to 2 s, so a file that was written more recently could change again without a new time. */
const settledAfterMs = 3000;

type KnownSegment = {
  /** The file's identity, size and times when it was read, or null if they were too recent to rely on. */
  readonly stamp: string | null;
  readonly sizeBytes: number;
  readonly digest: string;
  readonly lines: number;
  readonly first: AuditRecord | null;
  readonly last: AuditRecord | null;
  readonly entries: readonly HistoryEntry[];
};

const unread: KnownSegment = { stamp: null, sizeBytes: 0, digest: '', lines: 0, first: null, last: null, entries: [] };

function expectLinked(before: AuditRecord | null, record: AuditRecord | null): void {
  if (before && record && (record.index !== before.index + 1 || record.previous !== before.hash))
    throw brokenChain(before.index + 1);
}

/** @param firstIndex The index that the segment should start with, for the error message. */
async function updated(
  known: KnownSegment,
  folder: string,
  segment: number,
  firstIndex: number,
): Promise<KnownSegment> {
  // Unlike the modification time, the change time cannot be set back with utimes(2).
  const { ino, size, mtimeMs, ctimeMs } = await stat(segmentPath(folder, segment));
  const stamp = Date.now() - ctimeMs > settledAfterMs ? [ino, size, mtimeMs, ctimeMs].join() : null;
  if (stamp !== null && stamp === known.stamp) return known;
  const found = await readSegment(folder, segment);
  if (found === null) throw brokenChain(firstIndex);
  const start = sha256Hex(found.bytes.subarray(0, known.sizeBytes)) === known.digest ? known : unread;
  if (found.lines.length === start.lines) return { ...start, stamp };
  const entries = [...start.entries];
  let { first, last } = start;
  for (const line of found.lines.slice(start.lines)) {
    const record = decodeLine(line);
    if (record === 'newer') throw newerChain();
    if (record === null) throw brokenChain(last === null ? firstIndex : last.index + 1);
    expectLinked(last, record);
    first ??= record;
    last = record;
    if (record.event.kind !== 'event' || !keptActions.test(record.event.action)) continue;
    const { kind: _kind, ...event } = record.event;
    entries.push({ hash: record.hash, at: record.at, event });
  }
  const sizeBytes = found.bytes.length - found.tail.length;
  const digest = sha256Hex(found.bytes.subarray(0, sizeBytes));
  return { stamp, sizeBytes, digest, lines: found.lines.length, first, last, entries };
}

export class DataHistory {
  #segments = new Map<number, KnownSegment>();

  /** The caller must hold the log's lock. @throws Failure run-invalid, state-newer, no-permission. */
  async read(folder: string): Promise<readonly HistoryEntry[]> {
    const segments = new Map<number, KnownSegment>();
    let last: AuditRecord | null = null;
    try {
      for (const number of await listSegments(folder)) {
        const segment = await updated(this.#segments.get(number) ?? unread, folder, number, (last?.index ?? 0) + 1);
        expectLinked(last, segment.first);
        last = segment.last ?? last;
        segments.set(number, segment);
      }
    } catch (error) {
      throw asReadFailure(error);
    }
    this.#segments = segments;
    return [...segments.values()].flatMap(({ entries }) => entries);
  }
}
