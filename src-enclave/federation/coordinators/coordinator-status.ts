// Builds the coordinator's status message: whom it is waiting for, since when, and what happens at the deadline.

import { needsAllHospitals, type SumTerms } from '../../common/schemas/study/contributors.ts';
import { ownLatenessSentence } from '../../common/schemas/study/lateness.ts';
import { leftSentence, shortageSentences, type Shortage } from '../../common/schemas/study/shortage.ts';
import type { WaitNote } from '../../common/schemas/study/study.ts';
import type { SumQuestion } from '../../common/wire/secure-sum.ts';
import { causeSentence } from '../../common/schemas/study/standing.ts';
import { sentences } from '../../common/i18n/message.ts';
import { renderMessage } from '../../common/i18n/sentence.ts';
import { hasModel, linearStateOf, remainingOf, type CoordinatorState } from './coordinator-snapshot.ts';
import { awaitedIn, deadlineOf, shortageOf } from './office-orders.ts';
import { membersOf, tuningRounds } from './adaptive-schedule.ts';
import { hospitalNameIn, withHospitalNames, type NamingTerms } from '../../common/i18n/hospital-names.ts';

const maxNamesListed = 5;

/** Returns the first clause of a sentence, without final punctuation. */
export const allRoundsAreComplete = (rounds: number): string =>
  rounds === 1 ? 'The only round is complete' : `All ${rounds} rounds are complete`;

export const describeShortage = (shortage: Shortage): string =>
  `${renderMessage(sentences(...shortageSentences(shortage)))}.`;

export const waitsForAll = 'the study needs every hospital, so it keeps waiting';

/** The part of a study's terms that a status depends on. */
export type StatusTerms = NamingTerms | (NamingTerms & SumTerms);

type StatusParts = {
  /** The position in the study, such as “Round 1 of 2”. */
  readonly place: string;
  readonly since: string;
  readonly patience: string;
  readonly remaining: number;
  /** Lists hospitals by name. */
  readonly list: (ids: readonly string[]) => string;
};

/**
 * Handles the states that all coordinators share, and calls `open` for a round in progress. `nowMs` only decides whether the deadline has
 * passed.
 */
function describe(
  state: CoordinatorState,
  nowMs: number,
  terms: StatusTerms,
  open: (words: StatusParts) => string,
): string {
  const { round, rounds, quorum, waitingSinceMs, earlyEnd } = state;
  if (earlyEnd !== undefined) return `${renderMessage(causeSentence(withHospitalNames(terms, earlyEnd)))}.`;
  if (round > rounds) return `${allRoundsAreComplete(rounds)}; training has finished.`;
  const remaining = remainingOf(state).length;
  if (remaining < quorum && hasModel(state))
    return `Fewer than ${quorum} hospitals remain. Unless another joins first, training ends with the best model so far when the study resumes.`;
  if (remaining < quorum)
    return `Only ${remaining} ${remaining === 1 ? 'hospital remains' : 'hospitals remain'} and the study needs ${quorum}, so round ${round} of ${rounds} is cancelled and training has stopped.`;
  const shortage = shortageOf(state);
  if (shortage !== null) return `Round ${round} of ${rounds}: ${describeShortage(withHospitalNames(terms, shortage))}`;
  const deadlineMs = deadlineOf(state);
  const patience =
    'minimumHospitals' in terms && needsAllHospitals({ ...terms, hospitals: [...remainingOf(state)] })
      ? waitsForAll
      : deadlineMs === null
        ? 'there is no deadline'
        : nowMs < deadlineMs
          ? `at ${isoTime(deadlineMs)} the study will continue without the missing hospitals if at least ${quorum} are present`
          : `the deadline has passed, but the study needs at least ${quorum} hospitals to continue`;
  const list = (ids: readonly string[]): string =>
    ids.length === 0 ? 'more hospitals' : listOf(ids.map((id) => hospitalNameIn(terms, id)));
  return open({ place: `Round ${round} of ${rounds}`, since: isoTime(waitingSinceMs), patience, remaining, list });
}

const nobodyYet = (rounds: number, names: string, since: string): string =>
  `No hospital has joined yet. Round 1 of ${rounds} starts when the first hospital joins; waiting for ${names} since ${since}.`;

type Deadline = {
  readonly deadlineMs: number;
  readonly nowMs: number;
  readonly counted: string;
  readonly lacking: number;
};
const inRounds = { next: 'the round ends', done: 'contributed' };

/** Describes what happens at the deadline. The second argument supplies the wording for whatever is being waited for. */
export function describeDeadline(
  { deadlineMs, nowMs, counted, lacking }: Deadline,
  { next, done }: typeof inRounds,
): string {
  const deadline = isoTime(deadlineMs);
  if (nowMs >= deadlineMs)
    return `the deadline (${deadline}) has passed; ${counted}, so ${next} ${lacking > 0 ? `after ${lacking} more ${lacking === 1 ? 'hospital has' : 'hospitals have'} ${done}` : 'now'}.`;
  return lacking > 0
    ? `${counted}; if there are still too few at ${deadline}, the server will keep waiting.`
    : `${counted}, so at ${deadline} ${next} without the missing hospitals.`;
}

/** Returns the status of training in rounds without secure aggregation. */
export function describeRounds(
  state: CoordinatorState,
  awaited: readonly string[],
  nowMs: number,
  terms: StatusTerms,
): string {
  return describe(state, nowMs, terms, ({ place, since, remaining, list }) => {
    const { rounds, receipts, quorum, steering } = state;
    const missing = list(awaited);
    if (!state.isStarted) return nobodyYet(rounds, missing, since);
    if (steering.isPaused)
      return `${place}: paused by the study office; ${receipts.length} of ${remaining} hospitals have contributed, and the round can end only after the study resumes.`;
    if (receipts.length === remaining)
      return `${place}: all ${remaining} hospitals have contributed, so the round ends now.`;
    const waiting = `${place}: waiting for ${missing} since ${since}`;
    const deadlineMs = deadlineOf(state);
    if (deadlineMs === null)
      return `${waiting}; there is no deadline, so the round ends when all hospitals have contributed.`;
    const counted = `${receipts.length} of ${remaining} hospitals have contributed (minimum ${quorum})`;
    const end = describeDeadline({ deadlineMs, nowMs, counted, lacking: quorum - receipts.length }, inRounds);
    return `${waiting}; ${end}`;
  });
}

/**
 * Returns the status of training in rounds with secure aggregation. `ready` holds the hospitals that have finished training. `adding` gives
 * the hospitals that are awaited, and the protocol's stage, which is undefined before the protocol starts.
 */
export function describeSums(
  state: CoordinatorState,
  ready: ReadonlySet<string>,
  adding: { readonly stage: SumQuestion['kind'] | undefined; readonly awaited: readonly string[] },
  nowMs: number,
  terms: StatusTerms,
): string {
  return describe(state, nowMs, terms, ({ place, since, patience, remaining, list }) => {
    if (state.steering.isPaused) return `${place}: paused until the study office resumes the study.`;
    if (adding.stage === 'agree' || adding.stage === 'open')
      return `${place}: secure aggregation has received the masked updates; waiting since ${since} for enough hospitals to help unmask the total, including ${list(adding.awaited)}.`;
    const names = list(adding.awaited);
    if (!state.isStarted) return nobodyYet(state.rounds, names, since);
    const what =
      adding.stage === undefined
        ? `${ready.size} of ${remaining} hospitals have finished local training`
        : 'combining the hospitals’ updates with secure aggregation';
    return `${place}: ${what}; waiting for ${names} since ${since}; ${patience}.`;
  });
}

/** Returns the status of synchronous training. `hasAnswered` says whether a hospital has responded to the current step. */
export function describeSteps(
  state: CoordinatorState,
  hasAnswered: (id: string) => boolean,
  nowMs: number,
  terms: StatusTerms,
): string {
  return describe(state, nowMs, terms, ({ place, since, patience, list }) => {
    const { stepping, steering, isStarted } = state;
    const { steps = 0, step = 1, asked = [], begunAfter = 0, restarts = 0, linear } = stepping ?? {};
    const members = stepping === undefined ? [] : membersOf(stepping);
    const unanswered = asked.filter((id) => !hasAnswered(id) && !state.left.includes(id));
    if (steering.isPaused)
      return `${place}${steps === 0 ? '' : `, step ${step} of ${steps}`}: paused until the study office resumes the study.`;
    if (steps === 0) {
      const unknown = awaitedIn(state).filter((id) => !members.some(({ participant }) => participant === id));
      const missing = asked.length > 0 ? unanswered : unknown;
      const whom = `${list(missing)} ${missing.length === 1 ? 'has' : 'have'}`;
      if (!isStarted) return `No hospital has joined yet. Training begins when ${whom} joined; waiting since ${since}.`;
      return `Training begins when ${whom} joined; waiting since ${since}; ${patience}.`;
    }
    const isRestarted = restarts > 0 && stepping !== undefined && tuningRounds(stepping, state).round === 1;
    const away = new Set(members.flatMap(({ participant, isAway }) => (isAway ? [participant] : [])));
    const absent = remainingOf(state).filter((id) => away.has(id));
    return [
      `${place}: synchronous training, step ${step} of ${steps}`,
      ...(isRestarted
        ? [`restarted with lower learning rates after step ${begunAfter}, because the model was not learning`]
        : []),
      ...(linear?.stage === 'abandoned' ? ['the linear stage was abandoned, so the model has no word features'] : []),
      ...(unanswered.length > 0 ? [`waiting for ${list(unanswered)} since ${since}`, patience] : []),
      ...(absent.length > 0 ? [`${list(absent)} ${absent.length === 1 ? 'is' : 'are'} absent and can rejoin`] : []),
    ]
      .join('; ')
      .concat('.');
  });
}

/**
 * Returns the status while the coordinator aggregates the hospitals' statistics, either to fit the linear models or to select a round's
 * model.
 */
export function describeLinearSums(
  state: CoordinatorState,
  completed: number,
  missing: readonly string[],
  nowMs: number,
  terms: StatusTerms,
): string {
  return describe(state, nowMs, terms, ({ place, since, patience, list }) => {
    if (state.steering.isPaused) return `${place}: paused until the study office resumes the study.`;
    const isFitting = linearStateOf(state)?.stage !== 'choosing';
    const turns = linearStateOf(state)?.takesTurns ? ', shortened because the hospitals take turns being online' : '';
    const what = isFitting ? 'fitting the linear models' : 'comparing the models on the validation sets';
    const waiting = missing.length === 0 ? '' : `; waiting for ${list(missing)} since ${since}; ${patience}`;
    return `${place}: ${what} (secure aggregation, sum ${completed + 1}${turns})${waiting}.`;
  });
}

/** Returns the end of a sentence that tells a waiting hospital whom the study is waiting for, and until when. */
export function describeWait({ hospitals, others, sinceMs, deadlineMs }: WaitNote, needsAll: boolean): string {
  const names = others === 0 ? listOf(hospitals) : `${hospitals.join(', ')} and ${others} more`;
  const then = needsAll
    ? waitsForAll
    : deadlineMs === null
      ? 'there is no deadline'
      : `from ${isoTime(deadlineMs)} the study will continue without the missing hospitals if enough others are present`;
  return `for ${names} since ${isoTime(sinceMs)}; ${then}.`;
}

/** Turns the server's notice about late, awaited or departed hospitals into sentences. Returns null if it only says that a wait is over. */
export function describeWaitNote(note: WaitNote, terms?: SumTerms): string | null {
  const { hospitals, shortage, left = [], late } = note;
  const own = late ? [`${late.state === 'back' ? '' : 'warning: '}${renderMessage(ownLatenessSentence(late))}.`] : [];
  if (shortage) return [...own, describeShortage(shortage)].join(' ');
  const said = [
    ...own,
    ...(left.length > 0 ? [`${renderMessage(leftSentence(left))}.`] : []),
    ...(hospitals.length > 0 ? [`Waiting ${describeWait(note, terms !== undefined && needsAllHospitals(terms))}`] : []),
  ];
  return said.join(' ') || null;
}

export function isoTime(milliseconds: number): string {
  return new Date(milliseconds).toISOString();
}

/** Formats names as “a, b and c”. A long list is truncated. */
export function listOf(names: readonly string[]): string {
  const shown = names.length > maxNamesListed ? names.slice(0, maxNamesListed - 1) : names;
  const parts = shown.length < names.length ? [...shown, `${names.length - shown.length} others`] : shown;
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}
