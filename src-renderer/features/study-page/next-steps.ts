// Combines the accounts of this computer's roles in a study: what the study needs from this user, and whose account is its status. The
// study's page, the list of studies and Home all use them.

import {
  accountOf,
  isOver,
  type HospitalAccount,
  type HospitalStep,
  type OfficeRecord,
  type OfficeStep,
  type StudyAccount,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import type { StudyRoles } from '../../app/study-roles.ts';
import { officeAccount } from '../office/office-status.ts';

/** `id` identifies the office or the hospital's study that the step acts on. */
export type StudyStep = { readonly kind: OfficeStep | HospitalStep; readonly id: string };

export const hospitalAccount = (study: StudyView, nowMs?: number): HospitalAccount =>
  accountOf({ party: 'hospital', ...study }, nowMs);

/** True if the hospital contributes nothing until its user confirms the members' code, or a known hospital arrives. */
export function awaitsMembers(study: StudyView): boolean {
  const { next, cause } = hospitalAccount(study);
  return next === 'compare' || next === 'confirm' || cause.kind === 'members-awaited';
}

/** Returns at most one step for each role, the more urgent one first. */
export function nextSteps({ study, office }: StudyRoles, nowMs: number): readonly StudyStep[] {
  const forOffice = office && officeAccount(office, study?.hospital).next;
  const forHospital = study && hospitalAccount(study, nowMs).next;
  const steps = [
    ...(office && forOffice ? [{ kind: forOffice, id: office.id }] : []),
    ...(study && forHospital ? [{ kind: forHospital, id: study.id }] : []),
  ];
  return forOffice === 'send' || forOffice === 'shortage' ? steps.toReversed() : steps;
}

/**
 * Returns the office if its account of the study supplies the status, or null if the hospital's does. The hospital's account has more
 * detail, but it would tell an office that holds the study up to wait for itself.
 */
export function leadingOffice({ study, office }: StudyRoles): OfficeRecord | null {
  if (office === null || study === null || study.state === 'left') return office;
  const { next, state, cause } = officeAccount(office, study.hospital);
  const isHoldingUp = state === 'blocked' || (next !== null && next !== 'send' && next !== 'shortage');
  const isStillCounting = study.state === 'finished' && cause.kind === 'count' && state === 'running';
  return isHoldingUp || isStillCounting || state === 'cancelled' || cause.kind === 'disk-full' ? office : null;
}

/** Returns the account that supplies the study's status. */
export function leadingAccount(roles: StudyRoles): StudyAccount | null {
  const office = leadingOffice(roles);
  return office === null ? roles.study && hospitalAccount(roles.study) : officeAccount(office);
}

/** Returns when the study finished, or null if it has not finished or was cancelled. */
export function finishedAtMs({ study, office }: StudyRoles): number | null {
  if (study?.state === 'finished') return study.progress.phaseSinceMs;
  const account = office && officeAccount(office);
  if (office?.state !== 'over' || office.view === null || account === null) return null;
  if (!isOver(account) || account.state === 'cancelled') return null;
  return Date.parse(office.view.completed.at(-1)?.completedAt ?? office.view.waitingSince);
}
