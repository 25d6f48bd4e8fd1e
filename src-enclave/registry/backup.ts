// Restoring stored data without forgetting who was withdrawn since: the audit log of this computer is in no backup, and says
// which withdrawals the copy must know. Pad books are in no backup either, so that none is used twice.

import { z } from 'zod';
import { dataFolders } from '../base/data-root.ts';
import { Failure } from '../base/failure.ts';
import { everyEntry } from '../ledger/audit-chain.ts';
import { openAuditLog } from '../ledger/audit-log.ts';
import { restoreVault } from '../storage/vault-copy.ts';
import type { Passphrase } from '../storage/vault-key.ts';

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
    await restoreVault(dataRoot, from, passphrase, (database) => {
      const known = new Set(
        database.all('select id from certificate', [], z.object({ id: z.string() })).map(({ id }) => id),
      );
      const forgotten = [...withdrawn].filter((id) => !known.has(id));
      if (forgotten.length > 0)
        throw new Failure(
          'not-permitted',
          `People were withdrawn after this backup was made (${forgotten.slice(0, 5).join(', ')}), and it would bring their rows back. Restore a newer backup, or import the data again.`,
        );
    });
    await chain.append({ action: 'data.restored', role: 'steward', outcome: 'done' });
  });
}
