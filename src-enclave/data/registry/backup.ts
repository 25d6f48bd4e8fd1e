// Creates and restores backups. The audit log is never backed up, so the stored data is reconciled with it before a backup and after a
// restore (history/reconcile.ts). Pad books are never backed up, so that none is used twice.

import { dataFolders } from '../../common/base/data-root.ts';
import type { BackupContents } from '../../common/schemas/datasets/backup-contents.ts';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import { noKeystore } from '../../security/storage/keystore.ts';
import { copyVault, type BackupSource } from '../../security/storage/vault-copy.ts';
import { restoreVault, type RestoreOptions } from '../../security/storage/vault-restore.ts';
import { openVault } from '../../security/storage/vault.ts';
import { dateUnknownWithdrawals } from './history/missing-withdrawals.ts';
import { bookmarkOf, historyUnknownSince } from './history/stored-history.ts';
import { openHospitalData } from './hospital-data.ts';
import { openReconciledLog } from './history/reconciled-log.ts';
import { storedBook } from './member-book.ts';
import { DatasetRegistry } from './datasets.ts';

/** @throws The same failures as `copyVault`. */
export async function makeBackup(
  dataRoot: string,
  { unlock, to, passphrase }: { readonly unlock: BackupSource; readonly to: string; readonly passphrase: string },
  nowMs: () => number,
): Promise<BackupContents> {
  const vault = 'database' in unlock ? unlock : await openVault(dataRoot, unlock);
  try {
    await openReconciledLog(dataFolders(dataRoot).ledger, vault, nowMs).catchUp();
    // The rows of an erasure that was only just recovered must not be copied.
    if (vault !== unlock) await new DatasetRegistry(vault).eraseRemoved();
    return await copyVault(dataRoot, vault, to, passphrase, nowMs());
  } finally {
    if (vault !== unlock) vault.close();
  }
}

/** @throws Failure run-invalid if the audit log is damaged, and the failures of `restoreVault`. */
export async function restoreBackup(dataRoot: string, from: string, passphrase: RestoreOptions, nowMs: () => number) {
  // A damaged log could hide a withdrawal, so all of it is read before any rows come back.
  await openAuditLog(dataFolders(dataRoot).ledger, nowMs).use(async (chain) => await chain.history());
  const contents = await restoreVault(dataRoot, from, passphrase);
  const vault = await openVault(dataRoot, { ...passphrase, keystore: noKeystore });
  const bookmark = bookmarkOf(vault);
  const data = await openHospitalData(dataRoot, vault, nowMs);
  try {
    if (bookmark !== null && contents.createdAtMs !== undefined)
      dateUnknownWithdrawals(vault, Date.parse(bookmark.at), contents.createdAtMs);
    await storedBook(vault).update((book) => ({ ...book, restoredAtMs: nowMs() }));
    await data.log.append({ action: 'data.restored', role: 'steward', outcome: 'done' });
    return {
      ...contents,
      recovered: data.recovered,
      missing: data.records.missingWithdrawals(),
      historyUnknownSinceMs: historyUnknownSince(data.vault),
    };
  } finally {
    data.close();
  }
}
