// Reconciles the stored data with the audit log, so that each has every lasting entry of the other (docs/design.md#restores). Every step
// can be repeated, and the bookmark moves last, so a process may be killed at any point.

import { auditEventSchema } from '../../../common/schemas/datasets/audit-event.ts';
import type { AuditChain } from '../../../security/ledger/audit-chain.ts';
import { readAfter, type Bookmark } from '../../../security/ledger/bookmark.ts';
import type { AuditEntry } from '../../../security/ledger/read-chain.ts';
import { listSegments } from '../../../security/ledger/segments.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { listCertificates, newSeries } from '../certificates.ts';
import { DatasetRegistry } from '../datasets.ts';
import { applyChange, snapshotOf, type Change } from './changes.ts';
import { applyBareEntry, noteUnknownWithdrawals } from './missing-withdrawals.ts';
import { attachedChange, recordState } from './record-change.ts';
import {
  bookmarkOf,
  hasEntry,
  lastingEntryOf,
  setBookmark,
  storedEntries,
  storeEntry,
  type LastingEntry,
} from './stored-history.ts';
import { lastKnownMs } from '../../../migrations/audit-log.ts';

/** The bookmark passes other than lasting entries only once there are this many. That saves writes, but each entry reads them again. */
const maxRecordsReadAgain = 16;

type Logged = LastingEntry & { readonly entry: AuditEntry };
type Stores = { readonly vault: Vault; readonly folder: string; readonly log: AuditChain };

async function readLog(folder: string, bookmark: Bookmark | null) {
  const lasting: Logged[] = [];
  const contents = new Set<string | undefined>();
  let records = 0;
  let isPruned = false;
  const end = await readAfter(folder, bookmark, (entry) => {
    records++;
    isPruned ||= entry.event.kind === 'retention';
    if (entry.event.kind === 'event') contents.add(entry.event.hashes?.['content']);
    const found = lastingEntryOf(entry);
    if (found !== null) lasting.push({ ...found, entry });
  });
  return { end, lasting, contents, isPruned, hasNews: lasting.length > 0 || records > maxRecordsReadAgain };
}

/** Returns true if there is nothing to reconcile. It neither locks nor creates the log. */
export async function isReconciled(vault: Vault, folder: string): Promise<boolean> {
  const bookmark = bookmarkOf(vault);
  if (bookmark === null) {
    const isEmpty = new DatasetRegistry(vault).names().length === 0 && listCertificates(vault).length === 0;
    return isEmpty && (await listSegments(folder)).length === 0;
  }
  const { end, hasNews } = await readLog(folder, bookmark);
  return end !== null && !hasNews;
}

/** @throws Failure run-invalid if the log is damaged, state-newer, disk-full, no-permission. */
export async function reconcile(stores: Stores): Promise<void> {
  const { vault, folder } = stores;
  const bookmark = bookmarkOf(vault);
  const added = bookmark && (await readLog(folder, bookmark));
  if (added?.end) {
    if (added.hasNews) await applyEntries(stores, added.lasting, added.end);
    return;
  }
  const whole = await readLog(folder, null);
  const unknownSinceMs = bookmark === null ? lastKnownMs(vault, whole) : Date.parse(bookmark.at);
  await applyEntries(stores, whole.lasting, null);
  if (unknownSinceMs !== null) noteUnknownWithdrawals(vault, unknownSinceMs);
  await completeLog(stores, whole.lasting, unknownSinceMs);
  const { end } = await readLog(folder, whole.end);
  if (end !== null) setBookmark(vault, end);
}

/** Applies the entries that the stored data lacks, in one transaction. */
async function applyEntries(
  { vault, folder, log }: Stores,
  logged: readonly Logged[],
  end: Bookmark | null,
): Promise<void> {
  const changes = new Map<Logged, Change | null>();
  for (const one of logged) if (!hasEntry(vault, one)) changes.set(one, await attachedChange(vault, folder, one));
  const datasets = new DatasetRegistry(vault);
  vault.database.transaction(() => {
    for (const [one, change] of changes) {
      if (change === null) applyBareEntry(vault, one);
      else applyChange(vault, change, one.entry, log);
      storeEntry(vault, one);
    }
    // A run logs its rounds when it ends. One that was killed must be assumed to have trained.
    for (const { run } of [...changes.values()].flatMap((change) => change?.uses ?? []))
      if (datasets.placeOf(run)?.hasEnded === false) datasets.recordRoundBegun(run, 1);
    if (end !== null) setBookmark(vault, end);
  });
}

/** Appends the entries that the log lacks. One snapshot takes the place of their attachments, which stayed with the other log. */
async function completeLog(stores: Stores, logged: readonly Logged[], unknownSinceMs: number | null): Promise<void> {
  const { vault, log } = stores;
  const known = new Set(logged.map(({ origin }) => origin));
  const lacking = storedEntries(vault).filter(({ origin }) => !known.has(origin));
  const snapshot = snapshotOf(vault);
  const counts = {
    entries: lacking.length,
    withdrawals: snapshot.certificates.length + snapshot.erased.length + snapshot.withdrawnPermissions.length,
    decisions: snapshot.register.filter(
      ({ kind }) => !['numbering', 'question', 'statement', 'certified'].includes(kind),
    ).length,
    runs: snapshot.uses.length,
    ...(unknownSinceMs !== null && { unknownSinceMs, certificateSeries: newSeries(vault) }),
  };
  if (Object.values(counts).every((count) => count === 0)) return;
  await recordState(stores, { action: 'data.reconciled', role: 'system', outcome: 'done', counts }, snapshot);
  await Promise.all(
    lacking.map(async ({ origin, atMs, event }) => {
      const { attachment: _attachment, ...hashes } = event.hashes ?? {};
      await log.append({
        ...auditEventSchema.parse(event),
        counts: { ...event.counts, ...(atMs > 0 && { originAtMs: atMs }) },
        hashes: { ...hashes, origin },
      });
    }),
  );
}
