// Checks whether the operating system can confine a process that handles patient records, based on an actual attempt.

import type { CheckLine, Confinement } from '../../../common/ipc/app-records.ts';
import { makeCheck, networkCheckTexts, type Check } from './check.ts';

export function confinementLine(found: Confinement): CheckLine {
  const { isNetworkClosed, areFilesClosed, obstacle, isRequired, firewall } = found;
  const id = 'isolation';
  if (isNetworkClosed && areFilesClosed) return { id, verdict: 'proved', cause: 'confined', args: {} };
  if (isRequired && firewall !== 'set') return { id, verdict: 'failed', cause: 'required', args: {} };
  if (firewall !== undefined) return { id, verdict: 'caution', cause: `firewall-${firewall}`, args: {} };
  const cause = obstacle === 'kernel' && isNetworkClosed ? 'network-only' : (obstacle ?? 'kernel');
  return { id, verdict: 'caution', cause: cause === 'network-only' ? cause : `unconfined-${cause}`, args: {} };
}

const { texts, finding } = networkCheckTexts('isolation');

export async function checkConfinement(tried: () => Promise<Confinement>): Promise<Check> {
  return await makeCheck(texts, async () => {
    const { verdict, cause = 'broken' } = confinementLine(await tried());
    return finding(verdict === 'proved' ? 'ok' : verdict, cause, {});
  });
}
