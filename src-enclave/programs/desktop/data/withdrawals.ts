// Handles the app's calls on patients' consent and on erasures: lookups, previews, changes and their certificates.

import { writeFile } from 'node:fs/promises';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { certificateOf, certificateText, withdraw } from '../../../data/registry/withdrawal.ts';
import { confirmedCertificates } from '../../../data/registry/withdrawal-confirmation.ts';
import { planErasure } from '../../../data/registry/withdrawal-effect.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';
import type { DataVault } from './data-vault.ts';
import { settleWithdrawal } from '../../../data/registry/history/missing-withdrawals.ts';
import { PatientDecisions } from './patient-decisions.ts';
import { lookUpPatient } from '../../../data/registry/consent/look-up.ts';
import type { WithdrawalRequest } from '../../../common/schemas/datasets/data-view.ts';

type WithdrawalsOptions = {
  readonly vault: DataVault;
  readonly nowMs: () => number;
  readonly onChanged: () => void;
};

const isErasure = (request: WithdrawalRequest) => request.scope === 'dataset' || request.scope === 'hospital';

export function withdrawalHandlers(options: WithdrawalsOptions): Handlers<EnclaveContract>['withdrawals'] {
  const { vault, nowMs, onChanged } = options;
  const decisions = new PatientDecisions(vault, nowMs);
  return {
    list: async () => (vault.data === null ? [] : [...(await confirmedCertificates(vault.data))]),
    missing: () => [...(vault.data?.records.missingWithdrawals() ?? [])],
    settle: async ({ id }) => {
      await settleWithdrawal(vault.expectOpen(), id);
      onChanged();
    },
    lookUp: async ({ id }) => await lookUpPatient(vault.expectOpen(), id),
    loadList: async ({ path }) => ({ list: await decisions.loadList(path) }),
    consider: async (request) =>
      isErasure(request) ? (await planErasure(request, vault.expectOpen())).effect : await decisions.consider(request),
    withdraw: async ({ request, hospital, confirmed = [] }) => {
      const data = vault.expectOpen();
      const done = isErasure(request)
        ? await data.log.use(async (log) => await withdraw(request, { ...data, log, hospital, nowMs }))
        : await decisions.record(request, hospital, confirmed);
      onChanged();
      return done;
    },
    save: async ({ id, folder }) => {
      await confirmedCertificates(vault.expectOpen());
      const text = certificateText(certificateOf(vault.expectOpen().vault, id));
      return await underFreeName(folder, [`certificate-${id}`, '.json'], async (path) => {
        await writeFile(path, text, { flag: 'wx', mode: 0o600 });
      });
    },
  };
}
