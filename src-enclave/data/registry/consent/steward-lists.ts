// What the command line and the app share when a steward gives a list of patient IDs.

import type { IdList } from '../../readers/id-list.ts';
import type { ChangeEffect } from './plan-change.ts';
import type { StewardDecision } from './steward-request.ts';

/** Such a list is about a whole population, so it is normal that many of its IDs match nobody. */
export const isWholeList = (action: StewardDecision['action'] | undefined): boolean =>
  action === 'opt-out' || action === 'keep';

/** Returns the decoding with the fewest unmatched IDs. */
export async function bestList(
  lists: readonly [IdList, ...IdList[]],
  effectOf: (list: IdList) => Promise<ChangeEffect>,
): Promise<IdList> {
  let best = { list: lists[0], unmatched: Infinity };
  for (const list of lists.length === 1 ? [] : lists) {
    const { length } = (await effectOf(list)).unmatched;
    if (length < best.unmatched) best = { list, unmatched: length };
    if (length === 0) break;
  }
  return best.list;
}
