// What a study really did with a hospital's rows, by that hospital's own events: the server's word on a round does not reach one that
// was away when the round ended, and the terms do not say how often a server that plans the steps will ask.

import type { HospitalEvent } from './hospital-events.ts';
import type { StudyTerms } from './study.ts';

type Step = Extract<HospitalEvent, { kind: 'step' }>;

export type RowsUsed = {
  /** Whose models have learned from the rows. */
  readonly rounds: readonly number[];
  /** How often a row was read, on average; null where noise decides that, or an earlier release did not write it down. */
  readonly passes: number | null;
};

/** Of steps that are asked again, the last answer counts. */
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

/** Of gradients that left, whether or not they came in time. */
export function passesIn(events: readonly HospitalEvent[], round?: number): number | null {
  const steps = stepsOf(events).filter((step) => round === undefined || step.round === round);
  return steps.some(({ passes }) => passes === undefined)
    ? null
    : steps.reduce((sum, { passes = 0 }) => sum + passes, 0);
}

export function rowsUsed(
  { steps, recipe }: Pick<StudyTerms, 'steps' | 'recipe'>,
  events: readonly HospitalEvent[],
  hasNoise: boolean,
): RowsUsed {
  /** By round: what was sent, less what came too late. */
  const counted = new Map<number, number>();
  for (const { round } of steps === undefined ? [] : stepsOf(events)) counted.set(round, (counted.get(round) ?? 0) + 1);
  let last = Infinity;
  for (const event of events) {
    if (event.kind === 'finished') last = event.rounds;
    if (event.kind === 'contributed') counted.set(event.round, steps === undefined ? 1 : Infinity);
    if (event.kind === 'warning' && event.code === 'late' && event.round !== undefined)
      counted.set(event.round, (counted.get(event.round) ?? 0) - 1);
  }
  // The server of a split study learns from what it has while this hospital is away.
  if (recipe.split !== undefined)
    for (let round = Math.min(...counted.keys()); round < Math.max(...counted.keys()); round++) counted.set(round, 1);
  const rounds = [...counted].flatMap(([round, count]) => (count > 0 && round <= last ? [round] : []));
  return {
    rounds: rounds.toSorted((one, other) => one - other),
    passes: hasNoise ? null : steps === undefined ? rounds.length * recipe.epochs : passesIn(events),
  };
}
