// Backups that forget neither who was withdrawn nor what was spent. The audit log of this computer is in no backup, and says which
// withdrawals the copy must know; only its privacy accounts travel with the rows, and are added to the log where they are restored.
// Pad books are in no backup, so that none is used twice.

import { z } from 'zod';
import { dataFolders } from '../base/data-root.ts';
import { Failure } from '../base/failure.ts';
import { everyEntry, type AuditChain } from '../ledger/audit-chain.ts';
import { openAuditLog } from '../ledger/audit-log.ts';
import { auditEventSchema, type ReadAuditEvent } from '../protocol/datasets/audit-event.ts';
import { copyVault, restoreVault } from '../storage/vault-copy.ts';
import type { VaultDatabase } from '../storage/vault-database.ts';
import type { Passphrase, Unlock } from '../storage/vault-key.ts';
import { accountEntries } from './privacy-account.ts';

/** Of an entry of an account: the hash that it had in the log where it was first written. */
const originOf = ({ hash, event }: { readonly hash: string; readonly event: ReadAuditEvent }): string =>
  event.hashes?.['origin'] ?? hash;

/** @throws Failure as copyVault. */
export async function makeBackup(
  dataRoot: string,
  { unlock, to, passphrase }: { readonly unlock: Unlock; readonly to: string; readonly passphrase: string },
  nowMs: () => number,
): Promise<void> {
  const entries = await openAuditLog(dataFolders(dataRoot).ledger, nowMs).use(accountEntries);
  const sql = 'insert into account_entry (hash, event) values (?, ?) on conflict do nothing';
  await copyVault(dataRoot, unlock, to, passphrase, (copy) =>
    copy.transaction(() => {
      for (const entry of entries) copy.run(sql, [originOf(entry), JSON.stringify(entry.event)]);
    }),
  );
}

/** Adds what this log does not have yet. */
async function carryAccounts(database: VaultDatabase, chain: AuditChain): Promise<void> {
  const known = new Set((await accountEntries(chain)).map(originOf));
  const row = z.object({ hash: z.string(), event: z.string() });
  for (const { hash, event } of database.all('select hash, event from account_entry order by place', [], row))
    if (!known.has(hash))
      await chain.append({ ...auditEventSchema.parse(JSON.parse(event)), hashes: { origin: hash } });
}

/** @throws Failure not-permitted when people were withdrawn after the backup was made, and those of restoreVault. */
export async function restoreBackup(
  dataRoot: string,
  from: string,
  passphrase: Passphrase,
  nowMs: () => number,
): Promise<void> {
  await openAuditLog(dataFolders(dataRoot).ledger, nowMs).use(async (chain) => {
    const withdrawn = new Set<string>();
    for await (const entries of everyEntry(chain))
      for (const { event } of entries)
        if (event.kind === 'event' && event.action === 'records.withdrawn' && event.ids?.['certificate'] !== undefined)
          withdrawn.add(event.ids['certificate']);
    await restoreVault(dataRoot, from, passphrase, async (database) => {
      const known = new Set(
        database.all('select id from certificate', [], z.object({ id: z.string() })).map(({ id }) => id),
      );
      const forgotten = [...withdrawn].filter((id) => !known.has(id));
      if (forgotten.length > 0)
        throw new Failure(
          'not-permitted',
          `People were withdrawn after this backup was made (${forgotten.slice(0, 5).join(', ')}), and it would bring their rows back. Restore a newer backup, or import the data again.`,
        );
      // Before the rows are there: they are never without their account.
      await carryAccounts(database, chain);
    });
    await chain.append({ action: 'data.restored', role: 'steward', outcome: 'done' });
  });
}
