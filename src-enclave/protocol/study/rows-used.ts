// Works out from a hospital's own events how a study actually used its rows. The server's round reports do not reach a hospital that was
// away when the round ended, and the terms do not say how many steps a server that plans them will request.

import type { HospitalEvent } from './hospital-events.ts';
import type { StudyTerms } from './study.ts';

type Step = Extract<HospitalEvent, { kind: 'step' }>;

export type RowsUsed = {
  /** The rounds whose models learned from the rows. */
  readonly rounds: readonly number[];
  /** The mean number of times that a row was read. Null if DP-SGD sampled the rows, or if an earlier release did not record it. */
  readonly passes: number | null;
};

/** Returns the step events. If a step was requested more than once, only the last one counts. */
function stepsOf(events: readonly HospitalEvent[]): readonly Step[] {
  const steps = events.filter((event) => event.kind === 'step');
  return [...new Map(steps.map((step) => [`${step.round} ${step.step}`, step])).values()];
}

/** Returns true for the round that consists of the linear stage alone. In a study of one round, steps may follow in the same round. */
export function isLinearRound(
  {
    steps,
    rounds,
  }: { readonly steps?: Pick<NonNullable<StudyTerms['steps']>, 'linear'> | undefined; readonly rounds: number },
  round: number,
): boolean {
  return round === 1 && steps?.linear !== undefined && (rounds > 1 || steps.linear.isFinal === true);
}

/** Returns the passes over the rows in all gradients that were sent, even those that arrived late. Null if any step did not record it. */
export function passesIn(events: readonly HospitalEvent[], round?: number): number | null {
  const steps = stepsOf(events).filter((step) => round === undefined || step.round === round);
  return steps.some(({ passes }) => passes === undefined)
    ? null
    : steps.reduce((sum, { passes = 0 }) => sum + passes, 0);
}

/** Returns the epochs of a split study with a linear stage in these rounds, or null if the hospital saw none of the server's steps. */
function serverPasses(events: readonly HospitalEvent[], rounds: readonly number[]): number | null {
  const last = events.findLast((event) => event.kind === 'server-step');
  if (last?.roundPasses === undefined) return null;
  // Round 1 has steps only if it is the only round.
  return last.roundPasses * rounds.filter((round) => round > 1 || last.round === 1).length;
}

export function rowsUsed(
  { steps, recipe }: Pick<StudyTerms, 'steps' | 'recipe'>,
  events: readonly HospitalEvent[],
  hasNoise: boolean,
): RowsUsed {
  /** The number of contributions sent in each round, minus those that arrived too late. */
  const counted = new Map<number, number>();
  for (const { round } of steps === undefined ? [] : stepsOf(events)) counted.set(round, (counted.get(round) ?? 0) + 1);
  let last = Infinity;
  for (const event of events) {
    if (event.kind === 'finished') last = event.rounds;
    if (event.kind === 'contributed') counted.set(event.round, steps === undefined ? 1 : Infinity);
    if (event.kind === 'warning' && event.code === 'late' && event.round !== undefined)
      counted.set(event.round, (counted.get(event.round) ?? 0) - 1);
  }
  // The server of a split study keeps training on this hospital's hidden states while the hospital is away.
  if (recipe.split !== undefined)
    for (let round = Math.min(...counted.keys()); round < Math.max(...counted.keys()); round++) counted.set(round, 1);
  const rounds = [...counted].flatMap(([round, count]) => (count > 0 && round <= last ? [round] : []));
  return {
    rounds: rounds.toSorted((one, other) => one - other),
    passes: hasNoise
      ? null
      : recipe.split?.linear
        ? serverPasses(events, rounds)
        : steps === undefined
          ? rounds.length * recipe.epochs
          : passesIn(events),
  };
}
