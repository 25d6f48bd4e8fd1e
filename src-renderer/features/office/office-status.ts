// Gives the study office's record in the app to `accountOf`.

import { accountOf, type OfficeAccount, type OfficeRecord } from '../../../src-main/contract/index.ts';

const loopbackHosts: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]']);

/** Returns true if the server should run on this computer but does not. A silent server elsewhere is its operator's task. */
function isOwnServerOff({ study, serving }: OfficeRecord): boolean {
  if (study?.canServe !== true) return false;
  return serving === null ? loopbackHosts.has(new URL(study.server).hostname) : serving.state === 'failed';
}

/** @param own The hospital as which this computer takes part too. */
export function officeAccount(record: OfficeRecord, own?: string): OfficeAccount {
  const { study, view, names, state, failure } = record;
  const link = { state, failure, isOwnServerOff: isOwnServerOff(record) };
  return accountOf({ party: 'office', terms: study?.terms ?? null, view, names, link, own });
}
