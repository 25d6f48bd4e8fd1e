// Provides this computer's audit log and withdrawal certificates to commands that pass a model on or continue training one.

import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import { openAuditLog } from '../../../security/ledger/audit-log.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { storedHistory, type LocalRecords } from '../../../workflows/runs/release/withdrawals.ts';
import type { Invocation } from '../invocation.ts';

/** @param store Returns the stored data, if the command keeps it open itself. */
export function localRecords(asked: Invocation, store?: () => Promise<HospitalData>): LocalRecords {
  const { dataRoot, nowMs } = asked.context;
  const log = openAuditLog(dataFolders(dataRoot).ledger, nowMs);
  return {
    log,
    allowsUnchecked: asked.given['unchecked'] === true,
    allowsWithdrawn: asked.given['allowWithdrawn'] === true,
    allowsUnusable: asked.given['allowUnusable'] === true,
    async reconcile(run) {
      // A passphrase is asked for only if the log does not even know the run, and so may be a new log.
      const isLogged = await log.use(async (chain) =>
        (await chain.history()).some(({ event }) => event.object?.id === run),
      );
      try {
        if (store === undefined) {
          const { openHospital } = await import('../open-hospital.ts');
          (await openHospital(asked, { allowsSharedAccess: true, ...(isLogged && { prompter: null }) })).close();
        } else if (!isLogged) await store();
      } catch (error) {
        // If the stored data turns out to be needed, `lookUp` reports why it cannot be opened.
        if (!(error instanceof Failure)) throw error;
      }
    },
    async lookUp(run) {
      // This log has already read its entries, whereas the stored data's own would read them again.
      const read = async (data: HospitalData) => await storedHistory(run, { ...data, log });
      try {
        if (store) return await read(await store());
        // This module also loads the import and redaction code, which most callers never need.
        const { withHospital } = await import('../open-hospital.ts');
        return await withHospital(asked, { allowsSharedAccess: true }, read);
      } catch (error) {
        if (error instanceof Failure && error.code === 'dataset-missing') return { certificates: [], close: [] };
        // The caller decides whether a warning is enough.
        if (error instanceof Failure && error.code === 'vault-locked') return null;
        throw error;
      }
    },
  };
}
