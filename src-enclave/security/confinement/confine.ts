// Confines a process before it reads any record. The process gives up the network and all files that it does not need, and then tests that
// access is really gone (docs/design.md#confinement).

import { readdir } from 'node:fs/promises';
import { adminRuleFile, readAdminRule } from '../../common/base/admin-rule.ts';
import { hasCode } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Confinement } from '../../common/ipc/app-records.ts';
import { closeFiles, type Places } from './landlock.ts';
import { closeNetwork, relayFamilies } from './seccomp.ts';
import { ownFirewallRule } from './firewall-rule.ts';
import { hasLibc, openLibc } from './libc.ts';
import { listenOnLoopback, type OtherWay } from './network-self-test.ts';
import { cudaPlaces, mayOpen, networkPlaces, programPlaces, withLinked } from './allowed-paths.ts';
import { releaseRows } from './row-guard.ts';

/** Returns the confinement rule: `required`, `off`, or any other value for "confine if the system can". */
const confinementRule = (): string => readAdminRule(adminRuleFile('confinement'), 'CLOISTER_CONFINEMENT', 'off');

/** @throws Failure not-confined if a path that should stay readable does not. */
async function close(places: Places, families?: readonly number[]): Promise<Confinement['obstacle']> {
  if (!hasLibc) return 'system';
  const libc = await openLibc().catch(() => null);
  if (libc === null) return 'library';
  const program = programPlaces();
  const reads = [...program.reads, ...(places.reads ?? []).flatMap(withLinked)];
  const own = [...program.own, ...(places.own ?? []).flatMap(withLinked)];
  const needed = [...(places.reads ?? []), ...(places.own ?? [])].filter(mayOpen);
  try {
    closeNetwork(libc, families);
    await closeFiles(libc, { ...places, reads, own });
  } catch {
    return 'kernel';
  }
  if (needed.every(mayOpen)) return null;
  throw failureFor('not-confined', 'sandboxBlocksFile');
}

/**
 * Confines this process and reports the outcome. Whatever could not be closed is stated in the result.
 * @param otherWay A route to the network other than Node's sockets, which is tested too.
 * @throws Failure not-confined if one of `places` became unreadable.
 */
export async function confine(places: Places, otherWay?: OtherWay): Promise<Confinement> {
  const rule = confinementRule();
  const listener = await listenOnLoopback();
  const obstacle = rule === 'off' ? 'off' : await close({ ...places, overwrites: cudaPlaces('computing') });
  releaseRows();
  return {
    isNetworkClosed: (await listener?.isUnreachable(otherWay)) ?? false,
    // The asynchronous call runs on libuv's thread pool, whose threads have to be confined separately.
    areFilesClosed: await readdir('/').then(
      () => false,
      (error: unknown) => hasCode(error, 'EACCES'),
    ),
    obstacle,
    ...(await ownFirewallRule()),
    isRequired: rule === 'required',
  };
}

/**
 * Confines a relay, the process that keeps network access and therefore may never read dataset rows. Its child processes inherit its
 * limits, so `places` must include the paths that they need. If confinement is required and fails, the children refuse to work.
 * @throws Failure not-confined if one of `places` became unreadable.
 */
export async function confineRelay(places: Places): Promise<void> {
  if (confinementRule() === 'off') return;
  const reads = [...networkPlaces(), ...(places.reads ?? [])];
  // A child process that confines itself finds its devices by listing /dev.
  await close({ ...places, reads, overwrites: cudaPlaces('relay'), lists: ['/dev'] }, relayFamilies);
}

/** @throws Failure not-confined. */
export function expectConfined({ isRequired, obstacle, isNetworkClosed, firewall }: Confinement): void {
  if (!isRequired || firewall === 'set' || (obstacle === null && isNetworkClosed)) return;
  throw failureFor('not-confined', 'sandboxRequired');
}
