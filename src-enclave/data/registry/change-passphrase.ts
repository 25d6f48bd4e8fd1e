// Gives the stored data a new passphrase, and with it a new key, and records that in the audit log.

import { dataFolders } from '../../common/base/data-root.ts';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import type { Vault } from '../../security/storage/vault.ts';
import type { Wrapping } from '../../security/storage/wrapped-key.ts';

/** Closes the vault, even if the change fails. @throws As `Vault.replaceKey` does. */
export async function changePassphrase(
  dataRoot: string,
  vault: Vault,
  next: Wrapping,
  nowMs: () => number,
): Promise<void> {
  const log = openAuditLog(dataFolders(dataRoot).ledger, nowMs);
  const object = { kind: 'setting', id: 'passphrase' };
  await vault.replaceKey({
    ...next,
    beforeChange: async () =>
      await log.append({ action: 'settings.changed', role: 'steward', outcome: 'done', object }),
  });
}
