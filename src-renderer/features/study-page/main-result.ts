// Pure functions that decide which of a study's results is its headline.

import { mainCount, pendingCount, type CountView } from '../../../src-main/contract/index.ts';
import type { StudyRoles } from '../../app/study-roles.ts';
import { finishedAtMs, leadingOffice } from './next-steps.ts';

/** Returns the office's counts, which also have the results of single hospitals, unless only the hospital has received a result. */
function countsOf({ study, office }: StudyRoles): readonly CountView[] {
  const [own, all] = [study?.progress.counts ?? [], office?.view?.counts];
  return all === undefined || (mainCount(own) && !mainCount(all)) ? own : all;
}

/** Leaves out the feasibility counts once training has begun, because they serve only the decision to begin. */
export function shownCounts(roles: StudyRoles): readonly CountView[] {
  return countsOf(roles).filter(
    ({ topic, training }) => topic !== 'feasibility' || (training !== 'begun' && finishedAtMs(roles) === null),
  );
}

/** Returns the count whose result is the study's status. There is none while the status has a wait or a problem to report. */
export function headlineCount(roles: StudyRoles): CountView | undefined {
  const office = leadingOffice(roles);
  const isSettled =
    office === null
      ? roles.study?.state === 'finished'
      : office.state === 'over' && !office.view?.trouble && pendingCount(office.view?.counts) === undefined;
  return isSettled ? mainCount(countsOf(roles)) : undefined;
}
