// The accelerator of a study's process, as a person chose it: started here, or one that listens elsewhere.

import { availableParallelism } from 'node:os';
import { startAccelerators, type Accelerators } from '../../../src-enclave/host/accelerator-host.ts';
import type { Client } from '../../../src-enclave/protocol/contracts/contract.ts';
import type { EnclaveContract } from '../../../src-enclave/protocol/contracts/enclave-contract.ts';
import type { StudyRecord } from '../../../src-enclave/protocol/study/study-record.ts';
import type { Shell } from '../shell.ts';

/** For `startHospital`; nothing where the study's process computes all layers itself. */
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
