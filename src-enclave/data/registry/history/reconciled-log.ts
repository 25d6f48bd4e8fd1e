// The audit log of open stored data. The two are reconciled whenever the log is used, so no check reads a log that has forgotten something,
// and no entry waits for the next opening to be copied.

import { hasCode } from '../../../common/base/failure.ts';
import type { Recovered } from '../../../common/schemas/datasets/backup-contents.ts';
import { openAuditLog, type AuditLog } from '../../../security/ledger/audit-log.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { listCertificates } from '../certificates.ts';
import { DatasetRegistry } from '../datasets.ts';
import { isReconciled, reconcile } from './reconcile.ts';

export type ReconciledLog = AuditLog & {
  /** Reconciles the two now. A damaged log does not make it fail, because the user must still be able to look at and back up the data. */
  catchUp(): Promise<Recovered>;
  /** Call it before the stored data is closed. */
  detach(): void;
};

const nothing: Recovered = { certificates: [], erased: [], runs: [] };

function inventoryOf(vault: Vault): Recovered {
  const datasets = new DatasetRegistry(vault);
  return {
    certificates: listCertificates(vault).map(({ certificate }) => certificate.id),
    erased: datasets.names().filter((name) => datasets.version(name, null).state === 'removed'),
    runs: datasets.names().flatMap((name) => datasets.placesOf(name).map(({ run }) => run)),
  };
}

export function openReconciledLog(folder: string, vault: Vault, nowMs: () => number): ReconciledLog {
  const plain = openAuditLog(folder, nowMs);
  let isAttached = true;
  const use: AuditLog['use'] = async (work) =>
    await plain.use(async (log) => {
      if (isAttached) await reconcile({ vault, folder, log });
      try {
        return await work(log);
      } finally {
        // The work is done and logged. If its entries cannot be copied now, the next use copies them or fails.
        if (isAttached) await reconcile({ vault, folder, log }).catch(() => undefined);
      }
    });
  const recover = async (): Promise<Recovered> =>
    await plain.use(async (log) => {
      const before = inventoryOf(vault);
      await reconcile({ vault, folder, log });
      const after = inventoryOf(vault);
      const added = (kind: keyof Recovered) => after[kind].filter((name) => !before[kind].includes(name));
      return { certificates: added('certificates'), erased: added('erased'), runs: added('runs') };
    });
  return {
    use,
    append: async (event) => await use(async (chain) => await chain.append(event)),
    catchUp: async () => {
      try {
        return (await isReconciled(vault, folder)) ? nothing : await recover();
      } catch (error) {
        if (hasCode(error, 'run-invalid')) return nothing;
        throw error;
      }
    },
    detach: () => {
      isAttached = false;
    },
  };
}
