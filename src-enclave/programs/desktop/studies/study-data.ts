// Gives the app's studies access to their registered datasets. A study process's requests arrive through the main process, which sees only
// encrypted bytes and whether a request was granted.

import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { StudyPermit, type StudyUse } from '../../../workflows/runs/study-permit.ts';

type Calls = Pick<
  Handlers<EnclaveContract>['studies'],
  'beginData' | 'openData' | 'askPermit' | 'recordSum' | 'hasStatesAtServer' | 'goOnWithout' | 'closeData'
>;

/** @param useOf Returns how a study uses its dataset. It throws Failure study-invalid, not-approved. */
export function studyDataHandlers(
  open: OpenDatasets,
  useOf: (id: string) => Promise<Omit<StudyUse, 'isCompared'>>,
): Calls {
  /** The permit of each study, kept while that study's process is running. */
  const held = new Map<string, StudyPermit>();
  const permitOf = async (id: string, isCompared = false): Promise<StudyPermit> =>
    held.get(id) ?? new StudyPermit(open, { ...(await useOf(id)), isCompared });
  const hold = async (id: string, isCompared: boolean): Promise<StudyPermit> => {
    const permit = await permitOf(id, isCompared);
    held.set(id, permit);
    return permit;
  };
  return {
    beginData: async ({ id, isCompared }) => await (await hold(id, isCompared)).begin(),
    openData: async ({ id, publicKey, isCompared }) => ({
      sealed: await (await hold(id, isCompared)).grantTo(publicKey),
    }),
    askPermit: async ({ id, ...question }) => await (await permitOf(id)).ask(question),
    recordSum: async ({ id, sum }) => await (await hold(id, false)).recordSum(sum),
    hasStatesAtServer: async ({ id }) => await (await permitOf(id)).hasStatesAtServer(),
    goOnWithout: async ({ id }) => await (await permitOf(id)).goOnWithout(),
    closeData: async ({ id, how }) => {
      const permit = held.get(id);
      held.delete(id);
      await permit?.end(how);
    },
  };
}
