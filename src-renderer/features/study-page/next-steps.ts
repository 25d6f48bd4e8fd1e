// Pure functions that work out what a study needs from this user. The study's status, the list of studies and Home all use them, so they
// agree with each other.

import { isCalledOff, pendingCount, type OfficeRecord, type StudyView } from '../../../src-main/contract/index.ts';
import type { StudyRoles } from '../../app/study-roles.ts';

type OfficeStepKind = 'officeFailed' | 'reconnect' | 'serve' | 'start' | 'resumeAll' | 'shortage' | 'send';
type HospitalStepKind = 'invited' | 'resume' | 'unlock' | 'compare' | 'failed';

/** `id` identifies the office or the hospital's study that the step acts on. */
export type StudyStep = { readonly kind: OfficeStepKind | HospitalStepKind; readonly id: string };

const loopbackHosts: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]']);

/** Returns true if the server should run on this computer but does not. A silent server elsewhere is its operator's task. */
function isOwnServerOff({ study, serving }: OfficeRecord): boolean {
  if (study?.canServe !== true) return false;
  return serving === null ? loopbackHosts.has(new URL(study.server).hostname) : serving.state === 'failed';
}

function officeStepKind(office: OfficeRecord, own: string | undefined): OfficeStepKind | null {
  const { state, view } = office;
  if (state === 'failed') return 'officeFailed';
  if (state === 'stopped') return 'reconnect';
  if (state === 'offline') return isOwnServerOff(office) ? 'serve' : null;
  if (state !== 'connected' || view === null || view.trouble !== null || view.state === 'finished') return null;
  const count = pendingCount(view.counts);
  if (count?.training === 'held' && count.state !== 'open') return 'start';
  if (view.state === 'paused') return 'resumeAll';
  // Cloister cannot know whether the invitations were sent, so it reminds the office until another hospital has joined.
  const others = view.hospitals.filter(({ hospital }) => hospital !== own);
  if (others.length > 0 && others.every((one) => one.state === 'invited')) return 'send';
  return view.shortage === undefined ? null : 'shortage';
}

/** True if the hospital contributes nothing until its user confirms the members' code. */
export const awaitsComparison = ({ state, progress }: StudyView): boolean =>
  state === 'running' && progress.members?.state === 'asked';

function hospitalStepKind(study: StudyView, nowMs: number): HospitalStepKind | null {
  const { state, failure, invitedUntil } = study;
  if (state === 'invited') return Date.parse(invitedUntil) > nowMs ? 'invited' : null;
  if (state === 'paused') return study.isElsewhere ? null : 'resume';
  if (state === 'failed') return failure?.code === 'vault-locked' ? 'unlock' : 'failed';
  return awaitsComparison(study) ? 'compare' : null;
}

/** Returns at most one step for each role, the more urgent one first. */
export function nextSteps({ study, office }: StudyRoles, nowMs: number): readonly StudyStep[] {
  const forOffice = office && officeStepKind(office, study?.hospital);
  const forHospital = study && hospitalStepKind(study, nowMs);
  const steps = [
    ...(office && forOffice ? [{ kind: forOffice, id: office.id }] : []),
    ...(study && forHospital ? [{ kind: forHospital, id: study.id }] : []),
  ];
  return forOffice === 'send' || forOffice === 'shortage' ? steps.toReversed() : steps;
}

const blockingSteps: ReadonlySet<OfficeStepKind | null> = new Set([
  'officeFailed',
  'reconnect',
  'serve',
  'start',
  'resumeAll',
]);

/**
 * Returns the office if its view of the study supplies the status, or null if the hospital's view does. The hospital's view has more
 * detail, but it would tell an office that holds the study up to wait for itself.
 */
export function leadingOffice({ study, office }: StudyRoles): OfficeRecord | null {
  if (office === null || study === null || study.state === 'left') return office;
  const isStillCounting = study.state === 'finished' && pendingCount(office.view?.counts) !== undefined;
  const hasTrouble = (office.view?.trouble ?? null) !== null;
  return blockingSteps.has(officeStepKind(office, study.hospital)) || isStillCounting || hasTrouble ? office : null;
}

/** Returns when the study finished, or null if it has not finished or was cancelled before training. */
export function finishedAtMs({ study, office }: StudyRoles): number | null {
  if (isCalledOff(office?.view?.counts ?? study?.progress.counts)) return null;
  if (study?.state === 'finished') return study.progress.phaseSinceMs;
  if (office?.state !== 'over' || office.view === null) return null;
  return Date.parse(office.view.completed.at(-1)?.completedAt ?? office.view.waitingSince);
}
