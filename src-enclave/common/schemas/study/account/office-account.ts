// Works out the study office's account from the server's latest view and, in the app, from the state of the office's connection.

import { participationIn } from '../../results/stage-record.ts';
import { continuationOf } from '../continuation.ts';
import { minContributors, neededFor } from '../contributors.ts';
import { isCalledOff, pendingCount } from '../counts.ts';
import type { OfficeRecord } from '../office-record.ts';
import type { OfficeHospital, OfficeView } from '../office.ts';
import type { Ending } from '../standing.ts';
import type { StudyTerms } from '../study.ts';
import type { AccountState, Action, OfficeAccount, OfficeCause, OfficeStep } from './account-types.ts';
import {
  deadlineAt,
  hasSpare,
  lastingShortage,
  roundsDoneOf,
  stateAfter,
  tooFew,
  type Trainers,
} from './shared-rules.ts';

export type OfficeSource = {
  readonly party: 'office';
  /** Null while the study's folder has not been read. */
  readonly terms: StudyTerms | null;
  readonly view: OfficeView | null;
  /** The real names, if the office knows more of them than the terms. */
  readonly names?: OfficeRecord['names'];
  /** Absent if the view is current. `isOwnServerOff` is true if the server should run on this computer, but does not. */
  readonly link?: Pick<OfficeRecord, 'state' | 'failure'> & { readonly isOwnServerOff: boolean };
  /** True if every hospital has an offer on the server, so that there is no file to send. */
  readonly areAllOffered?: boolean;
  /** The hospital as which this computer takes part too. */
  readonly own?: string | undefined;
};

const namesOf = (hospitals: readonly OfficeHospital[]): string[] => hospitals.map(({ hospital }) => hospital);

function trainersIn({ hospitals }: OfficeView): Trainers {
  const trainers = hospitals.filter(({ validates }) => !validates);
  const left = namesOf(trainers.filter(({ state }) => state === 'left'));
  return { remaining: trainers.length - left.length, left };
}

/** Earlier releases did not report an early end, but their status sentence and the number of rounds show it. */
function inferredCause(terms: StudyTerms, view: OfficeView): Ending['cause'] {
  if (isCalledOff(view.counts)) return 'cancelled';
  if (view.sentence.startsWith('Training ended early, because fewer than')) return 'departure';
  if (view.rounds >= terms.recipe.federation.rounds) return 'completed';
  if (lastingShortage(terms, trainersIn(view)) === null) return 'office';
  // The sentence says nothing about the end while counts are pending, and never did in a split study.
  return pendingCount(view.counts) !== undefined || terms.recipe.federation.mode === 'split' ? 'departure' : 'office';
}

function endingOf(terms: StudyTerms, view: OfficeView): Ending | null {
  if (view.state !== 'finished') return null;
  const early = view.earlyEnd ?? { cause: inferredCause(terms, view), left: [...trainersIn(view).left] };
  return { ...early, round: view.completed.at(-1)?.round ?? 0, planned: terms.recipe.federation.rounds };
}

function linkCause({ link }: OfficeSource): OfficeCause | null {
  if (link?.state === 'offline') return { kind: 'offline' };
  if (link?.state === 'stopped') return { kind: 'disconnected' };
  if (link?.state !== 'failed') return null;
  // The passphrase may also have been changed on the command line.
  const isLocked = link.failure?.code === 'office-locked' || link.failure?.code === 'passphrase-wrong';
  return { kind: isLocked ? 'locked' : 'failed' };
}

function studyCause(terms: StudyTerms, view: OfficeView, ending: Ending | null): OfficeCause {
  const pending = pendingCount(view.counts);
  if (ending !== null && (pending === undefined || ending.cause === 'cancelled')) {
    const [only] = terms.counts?.given === undefined ? [] : (view.counts ?? []);
    return only === undefined ? { kind: 'ended' } : { kind: 'count', count: only };
  }
  if (view.trouble !== null) return { kind: 'disk-full' };
  const lasting = ending === null ? lastingShortage(terms, trainersIn(view)) : null;
  if (lasting !== null) return tooFew(terms, lasting);
  if (pending !== undefined) return pending.state === 'open' ? { kind: 'count', count: pending } : { kind: 'decision' };
  if (view.state === 'paused') return { kind: 'office-pause' };
  if (view.shortage !== undefined) return tooFew(terms, view.shortage);
  if (view.hospitals.every(({ state }) => state === 'invited')) return { kind: 'not-begun' };
  const hospitals = namesOf(view.hospitals.filter(({ isAwaited }) => isAwaited));
  if (hospitals.length === 0) return { kind: 'busy' };
  return { kind: 'waits', hospitals, others: 0, sinceMs: Date.parse(view.waitingSince) };
}

function stateOf(cause: OfficeCause, view: OfficeView | null, ending: Ending | null): AccountState {
  switch (cause.kind) {
    case 'connecting':
    case 'offline':
    case 'failed':
      return cause.kind;
    case 'disconnected':
    case 'locked':
      return 'offline';
    case 'office-pause':
      return 'paused';
    case 'too-few':
      return cause.shortage.available + cause.shortage.away.length < cause.shortage.minimum ? 'blocked' : 'running';
    case 'ended':
    case 'count':
    case 'disk-full':
    case 'decision':
    case 'not-begun':
    case 'busy':
    case 'waits':
      if (ending !== null && (cause.kind === 'ended' || !pendingCount(view?.counts))) return stateAfter(ending);
      return view?.state === 'waiting' ? 'waiting' : 'running';
  }
}

/** Returns the awaited hospitals without which the study, or the count that it is adding up, can go on. */
function dispensable(terms: StudyTerms, view: OfficeView): readonly string[] {
  const [hasTrained, trainers] = [view.state === 'finished', trainersIn(view)];
  const isSpare = ({ validates }: OfficeHospital): boolean =>
    neededFor(terms, validates === true, hasTrained) === null &&
    (validates === true || hasTrained || hasSpare(terms, trainers));
  return namesOf(view.hospitals.filter((one) => one.isAwaited && one.state !== 'excused' && isSpare(one)));
}

function actionsOf(terms: StudyTerms, view: OfficeView, cause: OfficeCause, ending: Ending | null): readonly Action[] {
  const [pending, isRunning] = [pendingCount(view.counts), ending === null];
  const [isHeld, lastRound] = [pending?.training === 'held', view.completed.at(-1)?.round];
  if (ending?.cause === 'cancelled') return [];
  const isBlocked = isRunning && lastingShortage(terms, trainersIn(view)) !== null;
  const hasDeadline = pending?.state === 'open' || (isRunning && !isHeld && hasSpare(terms, trainersIn(view)));
  // A server of an earlier release ends a study only before training, or after a complete round.
  const canEnd = isRunning && (view.hasModel !== undefined || isHeld || lastRound !== undefined);
  const without = dispensable(terms, view);
  const enrolled = namesOf(view.hospitals.filter(({ state }) => state !== 'invited'));
  const roundsDone = roundsDoneOf(lastRound ?? 0, ending);
  const { obstacle, hospitals, rounds } = continuationOf(terms, view, { ending, roundsDone });
  const offered: readonly (Action | false)[] = [
    cause.kind === 'decision' && { kind: 'start' },
    view.state === 'running' && !isHeld && !isBlocked && { kind: 'pause' },
    view.state === 'paused' && !isBlocked && { kind: 'resume' },
    hasDeadline && !isBlocked && { kind: 'deadline' },
    canEnd && { kind: 'end', result: lastRound ?? (view.hasModel === true ? 'partial' : 'cancel') },
    obstacle === null && { kind: 'continue', hospitals, rounds },
    isRunning && terms.mayAddHospitals === true && { kind: 'invite' },
    without.length > 0 && { kind: 'without', hospitals: without },
    enrolled.length > 0 && { kind: 'reset', hospitals: enrolled },
  ];
  return offered.filter((action) => action !== false);
}

function nextStep(
  { view, link, own, areAllOffered }: OfficeSource,
  cause: OfficeCause,
  state: AccountState,
): OfficeStep | null {
  if (cause.kind === 'failed') return 'officeFailed';
  if (cause.kind === 'locked') return 'officeLocked';
  if (cause.kind === 'disconnected') return 'reconnect';
  if (cause.kind === 'offline') return link?.isOwnServerOff === true ? 'serve' : null;
  if (view === null || link?.state === 'connecting' || cause.kind === 'disk-full' || view.state === 'finished')
    return null;
  if (cause.kind === 'decision') return 'start';
  if (cause.kind === 'office-pause') return 'resumeAll';
  // Cloister cannot know whether the invitations were sent, so it reminds the office until another hospital has joined.
  const others = view.hospitals.filter(({ hospital }) => hospital !== own);
  if (state !== 'blocked' && others.length > 0 && others.every((one) => one.state === 'invited'))
    return areAllOffered === true ? null : 'send';
  return cause.kind === 'too-few' ? 'shortage' : null;
}

export function officeAccount(source: OfficeSource): OfficeAccount {
  const { terms, view, link } = source;
  const known = terms !== null && view !== null ? { terms, view } : null;
  const ending = known && endingOf(known.terms, known.view);
  const cause = linkCause(source) ?? (known ? studyCause(known.terms, known.view, ending) : { kind: 'connecting' });
  const state = stateOf(cause, view, ending);
  const [published, planned] = [view?.completed.at(-1)?.round ?? 0, terms?.recipe.federation.rounds ?? 0];
  const deadlineMs = view?.deadline ? Date.parse(view.deadline) : null;
  const isConnected = link === undefined || link.state === 'connected';
  // The office disconnects once it has saved the results, and can still continue the study from them.
  const isPossible = ({ kind }: Action): boolean => isConnected || (link.state === 'over' && kind === 'continue');
  return {
    party: 'office',
    names: source.names ?? terms?.names,
    state,
    cause,
    rounds: { current: ending?.round ?? view?.round ?? 0, done: roundsDoneOf(published, ending), planned },
    ending,
    model: {
      participation: view?.record && published > 0 ? participationIn(view.record, published) : null,
      own: null,
      open: null,
      isUsed: false,
    },
    deadline: known ? deadlineAt(known.terms, trainersIn(known.view), deadlineMs) : { kind: 'none' },
    actions: known ? actionsOf(known.terms, known.view, cause, ending).filter(isPossible) : [],
    next: nextStep(source, cause, state),
  };
}

/** Names the departures that left too few hospitals for the test results, which the server of an earlier release did not do. */
export function withDepartures(terms: StudyTerms, view: OfficeView): OfficeView {
  const { remaining, left } = trainersIn(view);
  const isCause = endingOf(terms, view)?.cause === 'departure' && remaining < minContributors(terms, 'results');
  if (view.counts === undefined || !isCause) return view;
  const counts = view.counts.map((count) =>
    count.topic === 'results' && count.state === 'too-few' ? { left: [...left], ...count } : count,
  );
  return { ...view, counts };
}
