// The rules that are the same in the study office's account and in a hospital's.

import { minContributors, needsAllHospitals } from '../contributors.ts';
import type { Shortage } from '../shortage.ts';
import type { Ending } from '../standing.ts';
import type { StudyTerms } from '../study.ts';
import type { AccountState, Deadline } from './account-types.ts';

/** The hospitals that train: how many are still in the study, and which have left it. */
export type Trainers = { readonly remaining: number; readonly left: readonly string[] };

/** True if the study could train without one more hospital. Only then can a deadline have an effect. */
export const hasSpare = (terms: StudyTerms, { remaining }: Trainers): boolean =>
  remaining > minContributors(terms, 'training');

/** Returns null unless so many hospitals have left that the study cannot train. */
export function lastingShortage(terms: StudyTerms, { remaining, left }: Trainers): Shortage | null {
  const minimum = minContributors(terms, 'training');
  return remaining < minimum && left.length > 0 ? { minimum, available: remaining, left: [...left], away: [] } : null;
}

export const tooFew = (terms: StudyTerms, shortage: Shortage) =>
  ({ kind: 'too-few', shortage: { ...shortage, mayInvite: terms.mayAddHospitals === true } }) as const;

export function deadlineAt(terms: StudyTerms, trainers: Trainers, atMs: number | null): Deadline {
  if (needsAllHospitals(terms) || (!terms.mayAddHospitals && !hasSpare(terms, trainers))) return { kind: 'needs-all' };
  return atMs === null ? { kind: 'none' } : { kind: 'at', atMs, minimum: terms.minimumHospitals };
}

export const stateAfter = ({ cause }: Ending): AccountState =>
  cause === 'completed' ? 'finished' : cause === 'cancelled' ? 'cancelled' : 'ended-early';

/** A first round that was cut short publishes a model, but is not complete. */
export const roundsDoneOf = (published: number, ending: Ending | null): number =>
  ending?.keeps === undefined ? published : 0;
