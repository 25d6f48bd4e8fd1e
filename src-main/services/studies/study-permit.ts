// Builds the `Permit` through which a study's process accesses a registered dataset. In the app the client enclave grants that access,
// because it has the vault open.

import type { Permit } from '../../../src-enclave/workflows/host/permitted-hospital.ts';
import type { Client } from '../../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';
import type { Study } from './study-state.ts';

/** Returns null if the process about to start will not read a registered dataset. */
export function permitOf({ record, errand }: Study, enclave: Client<EnclaveContract>['studies']): Permit | null {
  const { id, agreement, leftAtMs } = record;
  const isCompared = errand?.compares === true;
  if ((agreement?.registered ?? null) === null || leftAtMs !== null || errand?.asks !== undefined) return null;
  return {
    begin: async () => await enclave.beginData({ id, isCompared }),
    grantTo: async (publicKey) => (await enclave.openData({ id, publicKey, isCompared })).sealed,
    ask: async (question) => await enclave.askPermit({ id, ...question }),
    recordSum: async (sum) => await enclave.recordSum({ id, sum }),
    hasStatesAtServer: async () => await enclave.hasStatesAtServer({ id }),
    // The error can be ignored: an enclave that has exited holds no data open.
    end: async (how) => await enclave.closeData({ id, how }).catch(() => {}),
  };
}
