// Handles the app's calls on withdrawals: previewing the effect of one, carrying it out, and listing and saving certificates.

import { writeFile } from 'node:fs/promises';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { certificateOf, certificateText, withdraw } from '../../../data/registry/withdrawal.ts';
import { confirmedCertificates } from '../../../data/registry/withdrawal-confirmation.ts';
import { effectOf } from '../../../data/registry/withdrawal-effect.ts';
import { underFreeName } from '../../../workflows/host/save-place.ts';
import type { DataVault } from './data-vault.ts';
import { settleWithdrawal } from '../../../data/registry/history/missing-withdrawals.ts';

type WithdrawalsOptions = {
  readonly vault: DataVault;
  readonly nowMs: () => number;
  readonly onChanged: () => void;
};

export function withdrawalHandlers(options: WithdrawalsOptions): Handlers<EnclaveContract>['withdrawals'] {
  const { vault, nowMs, onChanged } = options;
  return {
    list: async () => (vault.data === null ? [] : [...(await confirmedCertificates(vault.data))]),
    missing: () => [...(vault.data?.records.missingWithdrawals() ?? [])],
    settle: async ({ id }) => {
      await settleWithdrawal(vault.expectOpen(), id);
      onChanged();
    },
    consider: async (request) => await effectOf(request, vault.expectOpen(), nowMs()),
    withdraw: async ({ request, hospital }) => {
      const { vault: stored, datasets, records, log } = vault.expectOpen();
      const done = await log.use(
        async (chain) => await withdraw(request, { vault: stored, datasets, records, log: chain, hospital, nowMs }),
      );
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
