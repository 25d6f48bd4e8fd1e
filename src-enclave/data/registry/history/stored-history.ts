// The stored data's copy of the audit entries that must outlive their log, and its bookmark in that log.

import { z } from 'zod';
import {
  readAuditEventSchema,
  type AuditAction,
  type ReadAuditEvent,
} from '../../../common/schemas/datasets/audit-event.ts';
import { bookmarkSchema, type Bookmark } from '../../../security/ledger/bookmark.ts';
import { isLasting } from '../../../security/ledger/lasting-events.ts';
import type { AuditEntry } from '../../../security/ledger/read-chain.ts';
import type { Vault } from '../../../security/storage/vault.ts';

type Store = Pick<Vault, 'database'>;

export type LastingEntry = {
  /** The hash that the entry had in the log where it was first written. It identifies the entry in every log. */
  readonly origin: string;
  /** The time at which it was first written, or 0 if that is unknown (migration 17 in migrations/vault.ts). */
  readonly atMs: number;
  readonly event: ReadAuditEvent;
};

/** Returns null for an entry on which no withdrawal, release check or privacy account depends. */
export function lastingEntryOf({ hash, at, event: recorded }: AuditEntry): LastingEntry | null {
  if (recorded.kind !== 'event') return null;
  const { kind: _kind, ...event } = recorded;
  if (!isLasting(event)) return null;
  return { origin: event.hashes?.['origin'] ?? hash, atMs: event.counts?.['originAtMs'] ?? Date.parse(at), event };
}

export function hasEntry({ database }: Store, { origin }: LastingEntry): boolean {
  return database.one('select place from history_entry where origin = ?', [origin], z.object({})) !== null;
}

export function storeEntry({ database }: Store, { origin, atMs, event }: LastingEntry): void {
  const sql = 'insert or ignore into history_entry (origin, action, at_ms, event) values (?, ?, ?, ?)';
  database.run(sql, [origin, event.action, atMs, JSON.stringify(event)]);
}

/** Returns the entries of one action, or all entries, in the order in which they were stored. */
export function storedEntries({ database }: Store, action?: AuditAction): readonly LastingEntry[] {
  const sql = `select origin, at_ms as atMs, event from history_entry ${action ? 'where action = ?' : ''} order by place`;
  return database
    .all(sql, action ? [action] : [], z.object({ origin: z.string(), atMs: z.number(), event: z.string() }))
    .map(({ origin, atMs, event }) => ({ origin, atMs, event: readAuditEventSchema.parse(JSON.parse(event)) }));
}

/** Returns the record up to which the stored data and its log agree, or null if they have never been compared. */
export function bookmarkOf({ database }: Store): Bookmark | null {
  return database.one('select segment, line, hash, at from log_bookmark', [], bookmarkSchema);
}

export function setBookmark({ database }: Store, { segment, line, hash, at }: Bookmark): void {
  database.run('insert or replace into log_bookmark values (1, ?, ?, ?, ?)', [segment, line, hash, at]);
}

/** Returns the time after which an audit log that is no longer here may have recorded more, or null if the history is complete. */
export function historyUnknownSince(vault: Store): number | null {
  const times = storedEntries(vault, 'data.reconciled').flatMap(({ event }) => event.counts?.['unknownSinceMs'] ?? []);
  return times.length === 0 ? null : Math.min(...times);
}
