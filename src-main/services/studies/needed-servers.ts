// Works out which study servers this computer still has to reach. The server of a study that has ended may be switched off.

import type { OfficeRecord } from '../../../src-enclave/common/schemas/study/office-record.ts';
import type { StudyView } from '../../../src-enclave/common/schemas/study/study-record.ts';
import { decodeTerms } from '../../../src-enclave/common/schemas/study/study.ts';

/** A finished study needs its server only if the model stays there. */
function hospitalNeedsServer({ state, terms }: StudyView): boolean {
  if (state === 'finished') return decodeTerms(terms).keepsModel;
  return state !== 'invited' && state !== 'left';
}

/** An office whose key is locked cannot tell whether its study has ended. */
const officeNeedsServer = ({ state }: OfficeRecord): boolean => state === 'connected' || state === 'offline';

/** Returns each server's URL once. */
export function neededServers(studies: readonly StudyView[], offices: readonly OfficeRecord[]): readonly string[] {
  const joined = studies.filter(hospitalNeedsServer).map(({ server }) => server);
  const followed = offices.filter(officeNeedsServer).flatMap(({ study }) => study?.server ?? []);
  return [...new Set([...joined, ...followed])];
}
