// What the command line and the app share when a steward gives a list of patient IDs.

import type { StewardDecision } from './steward-request.ts';

/** Such a list is about a whole population, so it is normal that many of its IDs match nobody. */
export const isWholeList = (action: StewardDecision['action'] | undefined): boolean =>
  action === 'opt-out' || action === 'keep';
