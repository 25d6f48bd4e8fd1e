// Works out how a study actually used a hospital's rows. The server's stage record decides which contributions counted. The hospital's
// own events supply the epochs, and the rounds that the record does not cover.

import type { HospitalEvent } from './hospital-events.ts';
import { decodeTerms, type StudyTerms } from './study.ts';
import { wasInRound, type Participation } from '../results/stage-record.ts';
import { scheduleOfSplit } from '../recipe.ts';

type Step = Extract<HospitalEvent, { kind: 'step' }>;

export type RowsUsed = {
  /** The rounds whose models learned from the rows. */
  readonly rounds: readonly number[];
  /** The mean number of times that a row was read. Null if DP-SGD sampled the rows, or if it is unknown which batches counted. */
  readonly passes: number | null;
  readonly participation?: Participation;
  /** Set if the numbers are upper bounds, because the server has not said which responses arrived in time. */
  readonly isUnconfirmed?: true;
};

/** Returns the step events. If a step was requested more than once, only the last one counts. */
function stepsOf(events: readonly HospitalEvent[]): readonly Step[] {
  const steps = events.filter((event) => event.kind === 'step');
  return [...new Map(steps.map((step) => [`${step.round} ${step.step}`, step])).values()];
}

/** Returns true for the round that consists of the linear stage alone. In a study of one round, steps may follow in the same round. */
export function isLinearRound(terms: StudyTerms, round: number): boolean {
  const { mode, linear, rounds, isLinearOnly } = decodeTerms(terms);
  return round === 1 && mode === 'steps' && linear !== undefined && (rounds > 1 || isLinearOnly);
}

/** Returns the passes over the rows in all gradients that were sent, even those that arrived late. Null if any step did not record it. */
export function passesIn(events: readonly HospitalEvent[], round?: number): number | null {
  const steps = stepsOf(events).filter((step) => round === undefined || step.round === round);
  return steps.some(({ passes }) => passes === undefined)
    ? null
    : steps.reduce((sum, { passes = 0 }) => sum + passes, 0);
}

/** Returns the epochs of a split study in these rounds, or null if the hospital saw none of the server's steps. */
function serverPasses(
  events: readonly HospitalEvent[],
  rounds: readonly number[],
  hasLinearStage: boolean,
): number | null {
  const last = events.findLast((event) => event.kind === 'server-step');
  if (last?.roundPasses === undefined) return null;
  // After a linear stage, round 1 has steps only if it is the only round.
  return last.roundPasses * rounds.filter((round) => !hasLinearStage || round > 1 || last.round === 1).length;
}

/** Returns the passes in the steps that counted. The record does not say which steps of a round came too late, so that gives null. */
function countedPasses(events: readonly HospitalEvent[], participation: Participation | undefined): number | null {
  if (participation === undefined) return passesIn(events);
  const sent = stepsOf(events).filter(({ round }) => wasInRound(participation, round) ?? round <= participation.round);
  const counted = participation.stages.find(({ stage }) => stage === 'steps')?.own ?? 0;
  return counted === 0 ? 0 : counted < sent.length ? null : passesIn(sent);
}

export function rowsUsed(terms: StudyTerms, events: readonly HospitalEvent[], hasNoise: boolean): RowsUsed {
  const { mode, split, recipe, isSecure, rounds: planned } = decodeTerms(terms);
  /** The number of contributions sent in each round, minus those that arrived too late. */
  const counted = new Map<number, number>();
  for (const { round } of mode === 'steps' ? stepsOf(events) : []) counted.set(round, (counted.get(round) ?? 0) + 1);
  let last = Infinity;
  for (const event of events) {
    if (event.kind === 'finished') last = event.rounds;
    if (event.kind === 'contributed') counted.set(event.round, mode === 'steps' ? Infinity : 1);
    if (event.kind === 'warning' && event.code === 'late' && event.round !== undefined)
      counted.set(event.round, (counted.get(event.round) ?? 0) - 1);
  }
  // The server of a split study keeps training on this hospital's hidden states while the hospital is away.
  if (mode === 'split')
    for (let round = Math.min(...counted.keys()); round < Math.max(...counted.keys()); round++) counted.set(round, 1);
  const { participation } = events.findLast((event) => event.kind === 'published' || event.kind === 'finished') ?? {};
  const rounds = Array.from({ length: Math.min(planned, last) }, (_, at) => at + 1).filter(
    (round) => wasInRound(participation, round) ?? (counted.get(round) ?? 0) > 0,
  );
  const trained = participation
    ? (participation.stages.find(({ stage }) => stage === 'rounds')?.own ?? 0)
    : rounds.length;
  return {
    rounds,
    ...(participation && { participation }),
    ...(isSecure && participation?.ownRounds === undefined && { isUnconfirmed: true }),
    passes: hasNoise
      ? null
      : scheduleOfSplit(split)
        ? serverPasses(events, rounds, split?.linear !== undefined)
        : mode === 'steps'
          ? countedPasses(events, participation)
          : trained * recipe.epochs,
  };
}
