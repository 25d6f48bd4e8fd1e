// Handles the app's calls for a postponed sign-off.

import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { signOff, storedSample } from '../../../data/registry/import-sign-off.ts';
import type { DataVault } from './data-vault.ts';

type SignOffOptions = { readonly vault: DataVault; readonly nowMs: () => number; readonly onChanged: () => void };
type SignOffHandlers = Pick<Handlers<EnclaveContract>['imports'], 'storedSample' | 'signOff'>;

export function signOffHandlers({ vault, nowMs, onChanged }: SignOffOptions): SignOffHandlers {
  // Sign-offs are queued, so that two windows cannot both sign the same dataset.
  const inTurn = createSerialQueue();
  return {
    storedSample: async ({ dataset, ...request }) => await storedSample(vault.expectOpen(), dataset, request, nowMs()),
    signOff: async (given) =>
      await inTurn(async () => await signOff(vault.expectOpen(), given, nowMs()).finally(onChanged)),
  };
}
