// Handles the app's calls that back up the stored data, restore it, replace its key, or set it aside. None of them deletes stored data.

import { dataFolders } from '../../../common/base/data-root.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { BackupContents } from '../../../common/schemas/datasets/backup-contents.ts';
import { dayOf } from '../../../common/schemas/datasets/days.ts';
import { makeBackup, restoreBackup } from '../../../data/registry/backup.ts';
import { isRunActive } from '../../../data/registry/run-traces.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import { verifyBackup } from '../../../security/storage/vault-copy.ts';
import { setVaultAside } from '../../../security/storage/vault-restore.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';
import type { DataVault } from './data-vault.ts';

type BackupOptions = {
  readonly dataRoot: string;
  readonly vault: DataVault;
  readonly nowMs: () => number;
  /** Stops the imports and the labelling that use the stored data. */
  readonly endWork: () => Promise<void>;
  readonly onChanged: () => Promise<void>;
};

type BackupHandlers = Pick<
  Handlers<EnclaveContract>['vault'],
  'backUp' | 'verifyBackup' | 'restore' | 'changePassphrase' | 'setAside'
>;

export function backupHandlers({ dataRoot, vault, nowMs, endWork, onChanged }: BackupOptions): BackupHandlers {
  const log = async (action: 'key.created' | 'settings.changed', id: string): Promise<void> => {
    const object = { kind: 'setting', id };
    await openAuditLog(dataFolders(dataRoot).ledger, nowMs).append({
      action,
      role: 'steward',
      outcome: 'done',
      object,
    });
  };
  const whileIdle = async <Result>(replace: () => Promise<Result>): Promise<Result> => {
    const datasets = vault.data?.datasets;
    for (const use of datasets?.names().flatMap((name) => datasets.underWay(name)) ?? [])
      if (use.folder !== null && (await isRunActive(use))) throw failureFor('run-busy', 'storedDataBusy');
    await endWork();
    try {
      return await replace();
    } finally {
      // Stored data that is still damaged has no state to report, and its failure must not hide this call's own.
      await onChanged().catch(() => {});
    }
  };
  return {
    backUp: async ({ folder, passphrase }) => {
      const unlock = vault.expectOpen().vault;
      // A backup holds the data key, as a recovery sheet does.
      await log('key.created', 'backup');
      let contents: BackupContents | undefined;
      const saved = await underFreeName(folder, [`cloister-backup-${dayOf(nowMs())}`, ''], async (to) => {
        contents = await makeBackup(dataRoot, { unlock, to, passphrase }, nowMs);
      });
      return { saved, contents: expectDefined(contents, 'contents') };
    },
    verifyBackup: async ({ path }) => await verifyBackup(vault.expectOpen().vault, path),
    restore: async ({ path, passphrase }) => {
      const closeStored = async (): Promise<void> => await vault.close();
      const stored = vault.data && { closeStored, storedKeys: vault.data.vault.keys };
      const options = { passphrase, mayReplace: true, ...stored };
      return await whileIdle(async () => await restoreBackup(dataRoot, path, options, nowMs));
    },
    changePassphrase: async ({ current, next }) => {
      // Access to an unlocked window must not be enough to change the passphrase.
      await vault.expectPassphrase(current);
      return await whileIdle(async () => await vault.changePassphrase(current, next));
    },
    setAside: async () =>
      await whileIdle(async () => {
        await vault.close();
        await setVaultAside(dataRoot);
        await log('settings.changed', 'stored-data-set-aside');
      }),
  };
}
