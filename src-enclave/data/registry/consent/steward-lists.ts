// What the command line and the app share when a steward gives a list of patient IDs.

import type { IdList } from '../../readers/id-list.ts';
import type { Registry } from '../affected-runs.ts';
import { PeopleSearch } from '../find-people.ts';
import { knownPatients } from './known-patients.ts';
import type { StewardDecision } from './steward-request.ts';

/** Such a list is about a whole population, so it is normal that many of its IDs match nobody. */
export const isWholeList = (action: StewardDecision['action'] | undefined): boolean =>
  action === 'opt-out' || action === 'keep';
