// Turns what a party has recorded of a study into its account. The app, the terminal and the reports only render that account, so they
// cannot disagree. The functions are pure.

import type { Action, HospitalAccount, OfficeAccount, StudyAccount } from './account-types.ts';
import { hospitalAccount, type HospitalSource } from './hospital-account.ts';
import { officeAccount, type OfficeSource } from './office-account.ts';

/** @param nowMs If it is omitted, nothing is judged by the time that has passed, such as a silent process or an expired invitation. */
export function accountOf(source: OfficeSource, nowMs?: number): OfficeAccount;
export function accountOf(source: HospitalSource, nowMs?: number): HospitalAccount;
export function accountOf(source: OfficeSource | HospitalSource, nowMs = 0): StudyAccount {
  return source.party === 'office' ? officeAccount(source) : hospitalAccount(source, nowMs);
}

/** Returns the action of this kind, or undefined if it is not possible now. */
export const actionOf = ({ actions }: StudyAccount, kind: Action['kind']): Action | undefined =>
  actions.find((action) => action.kind === kind);

export function can(account: StudyAccount, kind: Action['kind'], hospital?: string): boolean {
  const action = actionOf(account, kind);
  if (action === undefined) return false;
  return hospital === undefined || ('hospitals' in action && action.hospitals.includes(hospital));
}

/** True if the study has ended and needs nothing more from this party. */
export const isOver = ({ state }: StudyAccount): boolean =>
  state === 'finished' || state === 'ended-early' || state === 'cancelled';
