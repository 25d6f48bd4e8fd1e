// Lists, verifies and exports the audit log for the app. It only reads the log, so it works while the stored data is locked and while
// another program is writing.

import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { exportLines } from '../../../security/ledger/export-lines.ts';
import { readEntries, readLastIndex, type AuditEntry } from '../../../security/ledger/read-chain.ts';
import { verifyChain } from '../../../security/ledger/verify-chain.ts';
import type { Saved } from '../../../common/ipc/app-records.ts';
import type { AuditLine, AuditVerdict } from '../../../common/schemas/datasets/data-view.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';

const isNothingLogged = (error: unknown): boolean => error instanceof Failure && error.code === 'run-missing';

/**
 * Returns up to `most` entries that precede index `before` (the latest ones if it is null), oldest first. Empty if nothing has been logged
 * yet.
 * @throws Failure run-invalid if the log is broken.
 */
export async function newestEntries(folder: string, before: number | null, most: number): Promise<AuditLine[]> {
  try {
    const last = before === null ? await readLastIndex(folder) : before - 1;
    if (last < 1) return [];
    const from = Math.max(1, last - most + 1);
    const entries = await readEntries(folder, { from, limit: last - from + 1 });
    return entries.filter(({ index }) => index <= last).map(lineOf);
  } catch (error) {
    if (isNothingLogged(error)) return [];
    throw error;
  }
}

function lineOf({ index, at, hash, event }: AuditEntry): AuditLine {
  if (event.kind !== 'event') return { index, atMs: Date.parse(at), hash, kind: event.kind, event: null };
  const { kind, ...what } = event;
  return { index, atMs: Date.parse(at), hash, kind, event: what };
}

export async function auditVerdict(folder: string): Promise<AuditVerdict> {
  try {
    const found = await verifyChain(folder);
    if (found.kind === 'broken') {
      const { index, reason, intactBefore } = found;
      return { kind: 'broken', index, reason, intactBefore };
    }
    const { chain, entries, lastSigned, unsigned } = found;
    const lastSignedAtMs = lastSigned === null ? null : Date.parse(lastSigned.at);
    return { kind: 'intact', chain, entries, lastSignedAtMs, unsigned };
  } catch (error) {
    if (isNothingLogged(error)) return { kind: 'empty' };
    throw error;
  }
}

/**
 * Exports the log to a new file in the folder `target`, which the user chose.
 * @throws Failure run-invalid if the log is broken, because its export would pass for a valid record.
 */
export async function exportAudit(folder: string, target: string, isFhir: boolean): Promise<Saved> {
  const found = await verifyChain(folder);
  if (found.kind === 'broken') throw failureFor('run-invalid', 'auditChanged', { entry: String(found.index) });
  return await underFreeName(
    target,
    [isFhir ? 'audit-log-fhir' : 'audit-log', '.ndjson'],
    async (path) =>
      await pipeline(
        exportLines(folder, found, isFhir),
        createWriteStream(path, { flags: 'wx', mode: 0o600, flush: true }),
      ),
  );
}
