// Who answers for the registered dataset of a study in the app: the client enclave, which has the stored data open.

import type { Permit } from '../../../src-enclave/host/permitted-hospital.ts';
import type { Client } from '../../../src-enclave/protocol/contracts/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/protocol/contracts/enclave-contract.ts';
import type { Study } from './study-state.ts';

/** Null where the process that is to start reads no registered dataset. */
export function permitOf({ record, errand }: Study, enclave: Client<EnclaveContract>['studies']): Permit | null {
  const { id, agreement, leftAtMs } = record;
  const isCompared = errand?.compares === true;
  if ((agreement?.registered ?? null) === null || leftAtMs !== null || errand?.asks !== undefined) return null;
  return {
    begin: async () => await enclave.beginData({ id, isCompared }),
    grantTo: async (publicKey) => (await enclave.openData({ id, publicKey, isCompared })).sealed,
    ask: async (question) => await enclave.askPermit({ id, ...question }),
    hasStatesAtServer: async () => await enclave.hasStatesAtServer({ id }),
    // An enclave that has ended holds nothing.
    end: async (how) => await enclave.closeData({ id, how }).catch(() => {}),
  };
}
