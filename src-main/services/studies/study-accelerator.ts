// Provides the accelerator that the user chose for a study: either a process started on this computer or one at a remote address.

import { availableParallelism } from 'node:os';
import { startAccelerators, type Accelerators } from '../../../src-enclave/workflows/host/accelerator-host.ts';
import type { Client } from '../../../src-enclave/common/ipc/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/common/ipc/enclave-contract.ts';
import type { StudyRecord } from '../../../src-enclave/common/schemas/study/study-record.ts';
import type { Shell } from '../shell.ts';

/** Returns the accelerator option for `startHospital`, or an empty object if the study's process computes all layers itself. */
export function acceleratorOf(
  { id, agreement, leftAtMs }: Pick<StudyRecord, 'id' | 'agreement' | 'leftAtMs'>,
  { fork, acceleratorModule: modulePath }: Pick<Shell, 'fork' | 'acceleratorModule'>,
  enclave: Pick<Client<EnclaveContract>['studies'], 'noteAccelerator'>,
): { readonly openAccelerators?: () => Promise<Accelerators> } {
  const accelerator = agreement?.accelerator ?? null;
  if (accelerator === null || leftAtMs !== null) return {};
  const { address } = accelerator;
  if (address === null)
    return { openAccelerators: async () => await startAccelerators(1, availableParallelism(), { fork, modulePath }) };
  return {
    openAccelerators: async () => {
      await enclave.noteAccelerator({ id, isWrong: false });
      return { addresses: [address], stop: async () => undefined };
    },
  };
}
