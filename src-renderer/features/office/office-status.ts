// Gives the study office's record in the app to `accountOf`, and reads from it what concerns a consortium.

import { accountOf, type OfficeAccount, type OfficeRecord } from '../../../src-main/contract/index.ts';

const loopbackHosts: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]']);

/** Returns true if the server should run on this computer but does not. A silent server elsewhere is its operator's task. */
function isOwnServerOff({ study, serving, servedBy }: OfficeRecord): boolean {
  if (study === null || !(study.canServe || servedBy !== undefined)) return false;
  return serving === null ? loopbackHosts.has(new URL(study.server).hostname) : serving.state === 'failed';
}

/** False for a study from before hospitals had lasting identities. Its server takes no further studies. */
export const hasConsortium = ({ study }: OfficeRecord): boolean => study?.terms.consortium !== undefined;

/** Returns the hospitals whose offers are waiting on the server. Submitting a study writes a file for each hospital that gets none. */
export function offeredHospitals({ study, view, files }: OfficeRecord): readonly string[] {
  if (!study?.terms.consortium?.isSubmitted || view === null) return [];
  return view.hospitals.flatMap(({ hospital, state }) =>
    state === 'invited' && !files.includes(`${hospital}.cloister-study`) ? hospital : [],
  );
}

/** @param own The hospital as which this computer takes part too. */
export function officeAccount(record: OfficeRecord, own?: string): OfficeAccount {
  const { study, view, names, state, failure } = record;
  const link = { state, failure, isOwnServerOff: isOwnServerOff(record) };
  const areAllOffered = study?.terms.consortium?.isSubmitted === true && record.files.length === 0;
  return accountOf({ party: 'office', terms: study?.terms ?? null, view, names, link, own, areAllOffered });
}
