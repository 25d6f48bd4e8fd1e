// Works out a hospital's account from its events and, in the app, from its agreement and the state of its process.

import { minContributors } from '../contributors.ts';
import { countAwaited, isCalledOff } from '../counts.ts';
import { onlyLacksMembers } from '../members.ts';
import type { Ending } from '../standing.ts';
import type { StudyProgress, StudyState, StudyView } from '../study-record.ts';
import type { StudyTerms } from '../study.ts';
import { outsideHoursCode } from '../training-hours.ts';
import type { AccountState, Action, Deadline, HospitalAccount, HospitalCause, HospitalStep } from './account-types.ts';
import { rowsInModel } from './rows-in-model.ts';
import {
  deadlineAt,
  hasSpare,
  lastingShortage,
  roundsDoneOf,
  stateAfter,
  tooFew,
  type Trainers,
} from './shared-rules.ts';

/** The optional fields are known only to the app. Without them, the hospital has agreed and its process is running. */
export type HospitalSource = { readonly party: 'hospital' } & Pick<StudyView, 'terms' | 'validates' | 'progress'> &
  Partial<Pick<StudyView, 'hospital' | 'state' | 'failure' | 'isRunning' | 'isElsewhere' | 'invitedUntil'>>;

/** A training process that reports nothing for this long is shown as silent. Steps normally take seconds. */
const quietMs = 30_000;

/** The codes of failures that trying again cannot remedy, because they need the user's passphrase or decision. */
const codesWithOwnRemedy: ReadonlySet<string> = new Set(['vault-locked', 'people-withdrawn', 'labels-not-confirmed']);

const trainersOf = ({ terms, progress: { standing } }: HospitalSource): Trainers => ({
  remaining: standing?.remaining ?? terms.hospitals.length,
  left: standing?.left ?? [],
});

function lastPublished({ phase, round, rounds, participation }: StudyProgress): number {
  if (phase === 'finished') return round;
  return Math.max(participation?.round ?? 0, rounds.findLast(({ hospitals }) => hospitals !== null)?.round ?? 0);
}

export const isCancelled = ({ standing, counts }: StudyProgress): boolean =>
  standing?.earlyEnd?.cause === 'cancelled' || isCalledOff(counts);

function endingOf(terms: StudyTerms, progress: StudyProgress): Ending | null {
  const [early, round, planned] = [
    progress.standing?.earlyEnd,
    lastPublished(progress),
    terms.recipe.federation.rounds,
  ];
  if (isCancelled(progress)) return { cause: 'cancelled', left: early?.left ?? [], round: 0, planned };
  if (early !== undefined) {
    // The server announces the end before it sends the result, which a hospital that was away has not seen yet.
    const last = early.stoppedIn && early.stoppedIn.round - (early.keeps === undefined ? 1 : 0);
    return { ...early, round: last ?? round, planned };
  }
  if (round >= planned) return { cause: 'completed', left: [], round, planned };
  return progress.phase === 'finished' ? { cause: 'unknown', left: [], round, planned } : null;
}

function lifeOf({ state, progress }: HospitalSource): StudyState {
  if (state !== undefined) return state;
  if (progress.leftToldAtMs !== null) return 'left';
  if (isCancelled(progress)) return 'cancelled';
  return progress.phase === 'finished' ? 'finished' : 'running';
}

/** Returns the cause if no process is taking part, and otherwise null. */
function stoppedCause(source: HospitalSource, ending: Ending | null): HospitalCause | null {
  const { terms, progress, failure, isElsewhere, isRunning } = source;
  const life = lifeOf(source);
  switch (life) {
    case 'invited':
    case 'left':
      return { kind: life };
    case 'finished':
    case 'cancelled':
      return { kind: 'ended' };
    case 'paused':
      return { kind: isElsewhere ? 'elsewhere' : 'own-pause' };
    case 'failed': {
      const shortage = ending === null ? lastingShortage(terms, trainersOf(source)) : null;
      if (shortage !== null && failure?.code === 'study-too-small') return tooFew(terms, shortage);
      if (failure?.code === 'vault-locked') return { kind: 'locked' };
      return { kind: progress.link.state === 'refused' ? 'refused' : 'failed' };
    }
    case 'running':
      return isRunning === false ? { kind: 'restarting' } : null;
  }
}

function runningCause(source: HospitalSource, ending: Ending | null, nowMs: number): HospitalCause {
  const { terms, validates, progress } = source;
  const { link, phase, standing, members, work, waiting } = progress;
  if (link.failure?.code === outsideHoursCode) return { kind: 'outside-hours' };
  if (link.pad !== undefined) return { kind: 'pad-wanted', pad: link.pad };
  if (link.state === 'offline') return { kind: 'offline' };
  if (link.state === 'open' && ending === null) {
    const shortage = lastingShortage(terms, trainersOf(source));
    if (shortage !== null) return tooFew(terms, shortage);
  }
  if (members?.state === 'asked') return { kind: 'members-code' };
  if (link.state === 'open' && ending === null && standing?.isPaused === true) return { kind: 'office-pause' };
  if (work !== undefined) return { kind: 'work', work };
  if (link.state !== 'open') return { kind: phase === 'preparing' && link.state === 'closed' ? phase : 'connecting' };
  if (members?.state === 'awaiting' && ending === null) return { kind: 'members-awaited', hospitals: members.awaited };
  const count = countAwaited(progress.counts);
  if (count !== undefined) return { kind: 'count', count };
  if (validates) return { kind: 'awaits-model' };
  if (ending !== null) return { kind: 'testing' };
  if (waiting?.shortage) return tooFew(terms, waiting.shortage);
  if (phase === 'computing-states' || phase === 'sending-states') return { kind: phase };
  if (waiting !== null) {
    const { hospitals, others, sinceMs } = waiting;
    return { kind: 'waits', hospitals, others, sinceMs };
  }
  return phaseCause(source, nowMs);
}

function phaseCause({ terms, progress }: HospitalSource, nowMs: number): HospitalCause {
  const { phase, step, steps, lastReportMs } = progress;
  if (phase === 'server-training' || phase === 'waiting-result') return { kind: phase };
  if (phase !== 'training') return { kind: 'waiting-round' };
  // With secure aggregation, a hospital that has trained its round reports nothing until the others are ready.
  if (terms.recipe.federation.mode !== 'steps' && steps > 0 && step === steps) return { kind: 'waiting-result' };
  return { kind: nowMs - lastReportMs > quietMs ? 'quiet' : 'training' };
}

const states: Readonly<Partial<Record<HospitalCause['kind'], AccountState>>> = {
  invited: 'invited',
  left: 'left',
  'own-pause': 'paused',
  'office-pause': 'paused',
  'outside-hours': 'paused',
  locked: 'failed',
  refused: 'failed',
  failed: 'failed',
  restarting: 'connecting',
  preparing: 'connecting',
  connecting: 'connecting',
  offline: 'offline',
  'pad-wanted': 'waiting',
  'members-code': 'waiting',
  'members-awaited': 'waiting',
};

function stateOf(cause: HospitalCause, ending: Ending | null): AccountState {
  if (cause.kind === 'ended') return ending === null ? 'finished' : stateAfter(ending);
  if (cause.kind !== 'too-few') return states[cause.kind] ?? 'running';
  return cause.shortage.away.length === 0 ? 'blocked' : 'running';
}

function deadlineOf(source: HospitalSource, cause: HospitalCause): Deadline {
  const { terms, progress } = source;
  const atMs = cause.kind === 'waits' ? (progress.waiting?.deadlineMs ?? null) : progress.deadlineMs;
  const deadline = deadlineAt(terms, trainersOf(source), atMs);
  const { deadlineSeconds: seconds, deadlineFactor, minimumHospitals: minimum } = terms;
  const isOfSteps = terms.recipe.federation.mode === 'steps' && cause.kind !== 'waits' && deadline.kind !== 'needs-all';
  if (!isOfSteps) return deadline;
  return seconds === null
    ? { kind: 'none' }
    : { kind: 'each-step', seconds, isMeasured: deadlineFactor !== undefined, minimum };
}

function leaving(source: HospitalSource, ending: Ending | null): Action {
  const { terms, validates, progress } = source;
  const trainers = trainersOf(source);
  if (validates || lastingShortage(terms, trainers) !== null) return { kind: 'leave', prevents: null };
  if (ending === null) return { kind: 'leave', prevents: hasSpare(terms, trainers) ? 'none' : 'training' };
  const hasResultsAhead =
    terms.counts?.results !== undefined &&
    ending.cause !== 'cancelled' &&
    progress.phase !== 'finished' &&
    trainers.remaining === minContributors(terms, 'results');
  return { kind: 'leave', prevents: hasResultsAhead ? 'results' : null };
}

function actionsOf(source: HospitalSource, cause: HospitalCause, ending: Ending | null): readonly Action[] {
  const life = lifeOf(source);
  if (life === 'invited' || life === 'left') return [{ kind: 'remove' }];
  const offered: readonly (Action | false)[] = [
    life === 'running' && { kind: 'pause' },
    cause.kind === 'own-pause' && { kind: 'resume' },
    life === 'failed' && !codesWithOwnRemedy.has(source.failure?.code ?? '') && { kind: 'retry' },
    leaving(source, ending),
  ];
  return offered.filter((action) => action !== false);
}

function nextStep(source: HospitalSource, { kind }: HospitalCause, nowMs: number): HospitalStep | null {
  if (kind === 'invited') return Date.parse(source.invitedUntil ?? '') > nowMs ? 'invited' : null;
  if (kind === 'own-pause') return 'resume';
  if (kind === 'locked') return 'unlock';
  if (kind === 'failed' || kind === 'refused') return 'failed';
  // The code can be confirmed without a connection.
  const { members } = source.progress;
  if (lifeOf(source) !== 'running' || members?.state !== 'asked') return null;
  return onlyLacksMembers(members) ? 'confirm' : 'compare';
}

export function hospitalAccount(source: HospitalSource, nowMs: number): HospitalAccount {
  const { terms, progress } = source;
  const ending = endingOf(terms, progress);
  const cause = stoppedCause(source, ending) ?? runningCause(source, ending, nowMs);
  const published = ending?.round ?? lastPublished(progress);
  return {
    party: 'hospital',
    names: terms.names,
    state: stateOf(cause, ending),
    cause,
    rounds: {
      current: ending?.round ?? progress.round,
      done: roundsDoneOf(published, ending),
      planned: terms.recipe.federation.rounds,
    },
    ending,
    model: rowsInModel(terms, progress, ending),
    deadline: deadlineOf(source, cause),
    actions: actionsOf(source, cause, ending),
    next: nextStep(source, cause, nowMs),
  };
}
