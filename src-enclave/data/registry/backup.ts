// Creates and restores backups without losing withdrawals or spent privacy budget. The audit log is never backed up, and it determines
// which withdrawals a backup must contain. Only its privacy accounts are copied, and they are added to the log of the computer that
// restores them. Pad books are never backed up, so that none is used twice.

import { z } from 'zod';
import { dataFolders } from '../../common/base/data-root.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { AuditChain } from '../../security/ledger/audit-chain.ts';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import { auditEventSchema, type ReadAuditEvent } from '../../common/schemas/datasets/audit-event.ts';
import type { BackupContents } from '../../common/schemas/datasets/backup-contents.ts';
import { copyVault, restoreVault, type BackupSource, type RestoreOptions } from '../../security/storage/vault-copy.ts';
import type { VaultDatabase } from '../../security/storage/vault-database.ts';
import { accountEntries } from './privacy-account.ts';

/** Returns the hash that a privacy account entry had in the log where it was first written. */
const originOf = ({ hash, event }: { readonly hash: string; readonly event: ReadAuditEvent }): string =>
  event.hashes?.['origin'] ?? hash;

/** @throws The same failures as `copyVault`. */
export async function makeBackup(
  dataRoot: string,
  { unlock, to, passphrase }: { readonly unlock: BackupSource; readonly to: string; readonly passphrase: string },
  nowMs: () => number,
): Promise<BackupContents> {
  const entries = await openAuditLog(dataFolders(dataRoot).ledger, nowMs).use(accountEntries);
  const sql = 'insert into account_entry (hash, event) values (?, ?) on conflict do nothing';
  return await copyVault(dataRoot, unlock, to, passphrase, (copy) =>
    copy.transaction(() => {
      for (const entry of entries) copy.run(sql, [originOf(entry), JSON.stringify(entry.event)]);
    }),
  );
}

/** Appends the backup's privacy account entries that this log does not have yet. */
async function carryAccounts(database: VaultDatabase, chain: AuditChain): Promise<void> {
  const known = new Set((await accountEntries(chain)).map(originOf));
  const row = z.object({ hash: z.string(), event: z.string() });
  for (const { hash, event } of database.all('select hash, event from account_entry order by place', [], row))
    if (!known.has(hash))
      await chain.append({ ...auditEventSchema.parse(JSON.parse(event)), hashes: { origin: hash } });
}

/** @throws Failure not-permitted if people were withdrawn after the backup was made, and the failures of `restoreVault`. */
export async function restoreBackup(
  dataRoot: string,
  from: string,
  passphrase: RestoreOptions,
  nowMs: () => number,
): Promise<BackupContents> {
  return await openAuditLog(dataFolders(dataRoot).ledger, nowMs).use(async (chain) => {
    const withdrawn = new Set<string>();
    for (const { event } of await chain.history())
      if (event.action === 'records.withdrawn' && event.ids?.['certificate'] !== undefined)
        withdrawn.add(event.ids['certificate']);
    const contents = await restoreVault(dataRoot, from, passphrase, async (database) => {
      const known = new Set(
        database.all('select id from certificate', [], z.object({ id: z.string() })).map(({ id }) => id),
      );
      const forgotten = [...withdrawn].filter((id) => !known.has(id));
      if (forgotten.length > 0)
        throw failureFor('not-permitted', 'backupOutdated', { certificates: forgotten.slice(0, 5).join(', ') });
      // Do this before the rows are restored, so that they never exist without their privacy account.
      await carryAccounts(database, chain);
    });
    await chain.append({ action: 'data.restored', role: 'steward', outcome: 'done' });
    return contents;
  });
}
