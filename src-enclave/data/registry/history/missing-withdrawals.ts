// Handles the withdrawals and erasures that the audit log records without an attachment, or with one that is lost or has another key. If the
// stored data lacks one, it was either restored or the action failed. Cloister cannot tell which, so the rows are blocked until a steward
// decides.

import { z } from 'zod';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { afterRestoreId } from '../../../common/schemas/datasets/records.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import { Records } from '../records.ts';
import { recordChange } from './record-change.ts';
import type { LastingEntry } from './stored-history.ts';

/** An entry concerns only what is older than itself, because the log may also describe stored data that was lost and set up again. */
export function applyBareEntry(
  vault: Vault,
  { origin, atMs, event: { action, outcome, object, ids } }: LastingEntry,
): void {
  if (outcome !== 'done') return;
  if (action === 'consent.withdrawn' && object) {
    const sql = `select id from record where id = ? and kind = 'consent' and added_at_ms <= ?`;
    if (vault.database.one(sql, [object.id, atMs], z.object({}))) new Records(vault).withdrawConsent(object.id, atMs);
  }
  const note = (kind: string, id: string): void => {
    vault.database.run(
      `insert or replace into missing_withdrawal select ?, ?, ?, ? where exists
         (select 1 from dataset_version where dataset = coalesce(?, dataset) and card ->> 'createdAtMs' <= ?)`,
      [id, kind, object?.id ?? null, atMs, object?.id ?? null, atMs],
    );
  };
  if (action === 'records.withdrawn' && ids?.['certificate']) note('withdrawal', ids['certificate']);
  if (action === 'decisions.recorded' && ids?.['refusals']) note('withdrawal', ids['refusals']);
  if (action === 'letters.erased') note('withdrawal', `erasure-${origin.slice(0, 8)}`);
  if (action === 'dataset.removed' && object) note('erasure', object.id);
}

/** Blocks all rows, because the audit log that recorded any withdrawals after this time is not here. An unsettled earlier time is kept. */
export function noteUnknownWithdrawals({ database }: Vault, sinceMs: number): void {
  database.run(`insert or ignore into missing_withdrawal values (?, 'restore', null, ?)`, [afterRestoreId, sinceMs]);
}

/** Replaces the time of the last reconciled entry with that of the backup, which is later and was reconciled too. */
export function dateUnknownWithdrawals({ database }: Vault, reconciledAtMs: number, backupAtMs: number): void {
  database.run(`update missing_withdrawal set at_ms = ? where kind = 'restore' and at_ms = ?`, [
    backupAtMs,
    reconciledAtMs,
  ]);
}

/**
 * Records a steward's statement that a missing withdrawal was entered again or does not apply, which unblocks the rows.
 * @throws Failure record-missing, disk-full.
 */
export async function settleWithdrawal(
  { vault, log }: { readonly vault: Vault; readonly log: AuditLog },
  id: string,
): Promise<void> {
  const missing = new Records(vault).missingWithdrawals().find((one) => one.id === id);
  if (missing === undefined) throw failureFor('record-missing', 'nothingToSettle', { id });
  const object = { kind: missing.kind, id };
  const event = { action: 'withdrawal.settled', role: 'steward', outcome: 'done', object } as const;
  await log.use(async (chain) => await recordChange({ vault, log: chain }, event, { settled: id }));
}
