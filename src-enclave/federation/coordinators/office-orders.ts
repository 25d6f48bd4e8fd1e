// Applies the study office's orders to the state of a running coordinator: excusing a hospital, changing the current deadline, pausing, or
// ending early. The agreed terms do not change.

import { Failure } from '../../common/base/failure.ts';
import { neededFor, type SumTerms } from '../../common/schemas/study/contributors.ts';
import { namedFor } from '../../common/schemas/study/count-terms.ts';
import type { OfficeOrder } from '../../common/schemas/study/office.ts';
import type { Shortage } from '../../common/schemas/study/shortage.ts';
import type { FederationMessage } from '../../common/wire/federation-messages.ts';
import { isCancelled, remainingOf, type CoordinatorState, type Steering } from './coordinator-snapshot.ts';
import { membersOf } from './adaptive-schedule.ts';
import { withTiming } from './response-times.ts';
import type { EarlyEnd } from '../../common/schemas/study/standing.ts';

/** `left` is given if the server of a split study ends it because these hospitals have left. Its coordinator does not know them. */
export type EndOrder = { readonly kind: 'end'; readonly left?: readonly string[] } & Pick<EarlyEnd, 'isRetired'>;

export type SteeringOrder =
  | { readonly kind: 'pause' | 'resume' }
  | { readonly kind: 'without' | 'free' | 'add'; readonly hospital: string }
  | { readonly kind: 'wait'; readonly untilMs: number };

type Steered = Pick<CoordinatorState, 'steering' | 'waitingSinceMs' | 'deadlineMs' | 'limitMs' | 'isStarted'>;

/**
 * Returns the time at which the current round stops waiting for missing hospitals. Null if there is no deadline or no hospital has joined
 * yet.
 */
export function deadlineOf({ steering, waitingSinceMs, deadlineMs, limitMs, isStarted }: Steered): number | null {
  return steering.waitUntilMs ?? (deadlineMs === null || !isStarted ? null : waitingSinceMs + (limitMs ?? deadlineMs));
}

export function isOverdue(state: Steered, nowMs: number): boolean {
  const deadline = deadlineOf(state);
  return deadline !== null && nowMs >= deadline;
}

export function awaitedIn(state: Pick<CoordinatorState, 'participants' | 'left' | 'steering'>): readonly string[] {
  return remainingOf(state).filter((participant) => !state.steering.excused.includes(participant));
}

/** Returns null unless so many hospitals have left or are away that the study cannot continue, whatever the deadline. */
export function shortageOf(state: CoordinatorState): Shortage | null {
  const { round, rounds, quorum: minimum, left, stepping, receipts, steering } = state;
  if (round > rounds || steering.isPaused) return null;
  // Once synchronous training has begun, the coordinator does not wait for a hospital that has not joined.
  const hasBegun =
    stepping !== undefined && (stepping.steps > 0 || stepping.asked.length > 0 || stepping.linear !== undefined);
  const present = new Set(
    hasBegun
      ? membersOf(stepping).flatMap(({ participant, isAway }) => (isAway ? [] : participant))
      : state.participants,
  );
  const taking = new Set([
    ...awaitedIn(state).filter((id) => present.has(id)),
    ...receipts.map(({ participant }) => participant),
  ]);
  if (taking.size >= minimum) return null;
  return { minimum, available: taking.size, left, away: remainingOf(state).filter((id) => !taking.has(id)) };
}

/** Starts the clock of a round or a step. `waitMs`, if given, replaces the time limit from the terms. */
export function openedAt<State extends CoordinatorState>(
  state: State,
  nowMs: number,
  waitMs: number | null = null,
): State {
  const given = state.isStarted ? null : state.steering.waitUntilMs;
  const waitUntilMs = given ?? (waitMs === null ? null : nowMs + waitMs);
  return { ...state, isStarted: true, waitingSinceMs: nowMs, steering: { ...state.steering, waitUntilMs } };
}

/** Records that a participant is active again, so that it is no longer excused or taken to be absent. */
export function heardFrom<State extends CoordinatorState>(state: State, participant: string): State {
  const { steering, timings = [] } = state;
  const wasSilent = timings.some((one) => one.isSilent && one.participant === participant);
  const heard = wasSilent
    ? { ...state, timings: withTiming(timings, participant, () => ({ isSilent: false })) }
    : state;
  if (!steering.excused.includes(participant)) return heard;
  return { ...heard, steering: { ...steering, excused: steering.excused.filter((id) => id !== participant) } };
}

const refused = (message: string): Failure => new Failure('option-invalid', message);

/** @throws Failure option-invalid for an order to continue without a hospital that the study cannot do without. */
export function expectAllowedByTerms(order: OfficeOrder, terms: SumTerms, hasTrained: boolean): void {
  if (order.kind !== 'without') return;
  const need = neededFor(terms, namedFor(terms, 'validation').includes(order.hospital), hasTrained);
  if (need === 'training')
    throw refused(
      'The terms require every hospital for training, so the study cannot continue without this one. Wait for it to return, or end the study.',
    );
  if (need === 'results')
    throw refused(
      'The test results need the counts of every hospital, so they cannot be added up without this one. Wait for it to return, or set a deadline with cloister office wait, after which the study ends without these results.',
    );
}

/** Returns the state after an order. @throws Failure option-invalid if the order cannot be carried out. */
export function steered<State extends CoordinatorState>(state: State, order: SteeringOrder, nowMs: number): State {
  const { steering, round, rounds, participants, left } = state;
  const withSteering = (change: Partial<Steering>): State => ({
    ...state,
    steering: { ...steering, ...change },
  });
  if ((round > rounds || isCancelled(state)) && order.kind !== 'free')
    throw refused('The study has ended and can no longer be changed.');
  switch (order.kind) {
    case 'pause':
      return withSteering({ isPaused: true });
    case 'resume':
      // Restart the clock, because the pause does not count as waiting time.
      return { ...withSteering({ isPaused: false }), waitingSinceMs: steering.isPaused ? nowMs : state.waitingSinceMs };
    case 'wait':
      return withSteering({ waitUntilMs: order.untilMs });
    case 'without':
      return withSteering({ excused: [...new Set([...steering.excused, order.hospital])].toSorted() });
    case 'free':
      return { ...state, left: left.filter((id) => id !== order.hospital) };
    case 'add':
      return { ...state, participants: [...new Set([...participants, order.hospital])].toSorted() };
  }
}

/** Returns the messages that notify the hospitals of an order that was carried out. */
export function noticesOf(order: SteeringOrder): readonly FederationMessage[] {
  switch (order.kind) {
    case 'pause':
      return [{ kind: 'notice', what: 'paused', until: null }];
    case 'resume':
      return [{ kind: 'notice', what: 'resumed', until: null }];
    case 'wait':
      return [{ kind: 'notice', what: 'deadline', until: new Date(order.untilMs).toISOString() }];
    case 'without':
    case 'free':
    case 'add':
      return [];
  }
}
