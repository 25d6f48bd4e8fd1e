// Adapts the length and the learning rates of synchronous training to the loss. If nothing is learned, training restarts from the initial
// adapter with lower rates. If little is left to learn the remaining rounds are shortened, and if much is left the last round is extended.
// The learning-rate schedule stretches with the rounds, so it always ends near 0.

import { linearSchedule, scheduleFactor } from '../../ml/training/optimizer/schedule.ts';
import {
  rateAfterRestarts,
  isStuck,
  labelEntropy,
  priorOnlyStats,
  noNorms,
  withNorm,
} from '../../ml/training/collapse-detection.ts';
import type { Stepping } from './coordinator-snapshot.ts';
import { tuningConstants } from '../../common/options/tuning-policy.ts';

const { nothingLeft, littleLeft, muchLeft, lastSteps, plateauRatio, lastRoundFactor } = tuningConstants.adaptiveLength;
const { stepsBetweenChecks } = tuningConstants.collapse;

/** The initial state, before the row counts are known. */
export const initialStepping: Stepping = {
  planned: 0,
  steps: 0,
  before: 0,
  restarts: 0,
  begunAfter: 0,
  headSteps: 0,
  taken: 0,
  looks: [],
  lossSum: 0,
  ...noNorms,
  batch: 1,
  rateShare: 1,
  step: 1,
  asked: [],
  shares: [],
};

type Rounds = { readonly round: number; readonly rounds: number };

/**
 * Returns the current round and the number of rounds, counting only fine-tuning. If there are several rounds, the linear stage takes the
 * first.
 */
export function tuningRounds({ linear }: Stepping, { round, rounds }: Rounds): Rounds {
  const taken = linear?.facts && rounds > 1 ? 1 : 0;
  return { round: round - taken, rounds: rounds - taken };
}

/** Returns the factor by which the learning rates are multiplied in the current step. */
export function rateOfStep(
  { planned, steps, step, begunAfter, rateShare, restarts }: Stepping,
  { round, rounds, warmupFraction }: Rounds & { readonly warmupFraction: number },
): number {
  const ownBegin = round === 1 ? begunAfter : 0;
  const share = Math.max(0, step - 1 - ownBegin) / Math.max(1, steps - ownBegin);
  const place = (round - 1 + share) * planned;
  return rateAfterRestarts(
    rateShare * scheduleFactor(linearSchedule(rounds * planned, warmupFraction), place),
    restarts,
  );
}

/** Returns the number of steps in earlier rounds and the planned number in later rounds, for progress displays. */
export function stepsAround({ planned, before }: Stepping, { round, rounds }: Rounds) {
  return { before, ahead: (rounds - round) * planned };
}

type Attendance = { readonly participant: string; readonly isAway: boolean };

/** Returns the hospitals that have joined. */
export const membersOf = ({ pool, shares }: Stepping): readonly Attendance[] => pool?.members ?? shares;

export function withAway<Member extends Attendance>(
  members: readonly Member[],
  participants: readonly string[],
  isAway: boolean,
): Member[] {
  return members.map((member) => (participants.includes(member.participant) ? { ...member, isAway } : member));
}

/** Returns the total row count of all hospitals. */
export const rowsOf = ({ pool, shares }: Stepping): number =>
  pool?.rows ?? shares.reduce((sum, { rows }) => sum + rows, 0);

/** Returns the total row count of each label. The result is empty if any hospital does not report label counts. */
export function labelsOf({ pool, shares }: Stepping): readonly number[] {
  if (pool !== undefined) return pool.labels;
  const told = shares.flatMap(({ labels }) => (labels === undefined ? [] : [labels]));
  const [first = []] = told;
  if (told.length < shares.length) return [];
  return first.map((_, label) => told.reduce((sum, counts) => sum + (counts[label] ?? 0), 0));
}

type MonitoringStats = Pick<Stepping, 'taken' | 'lossSum' | 'looks' | 'firstNorm' | 'normSum'>;

/** Updates the monitoring statistics after a step with the given loss and mean-gradient norm. */
export function withStep(stepping: Stepping, loss: number, gradientNorm: number): MonitoringStats {
  const taken = stepping.taken + 1;
  const lossSum = stepping.lossSum + loss;
  const followed = { taken, ...withNorm(stepping, gradientNorm, taken) };
  if (taken % stepsBetweenChecks !== 0) return { ...followed, lossSum, looks: stepping.looks };
  return { ...followed, lossSum: 0, looks: [...stepping.looks.slice(-2), lossSum / stepsBetweenChecks] };
}

/** Returns true if a monitoring interval has just ended and shows that training has collapsed. */
export function hasCollapsed(stepping: Stepping): boolean {
  const { taken, looks, batch } = stepping;
  if (taken % stepsBetweenChecks !== 0) return false;
  return isStuck(looks.at(-1) ?? 0, stepping, taken, priorOnlyStats(labelsOf(stepping), batch));
}

/** Returns the state changes for a restart from the initial adapter. Step numbers keep counting, so the first round becomes longer. */
export function restartedStepping({ step, planned, restarts }: Stepping): Partial<Stepping> {
  return {
    begunAfter: step,
    steps: step + planned,
    restarts: restarts + 1,
    taken: 0,
    lossSum: 0,
    looks: [],
    ...noNorms,
  };
}

/** Returns the number of steps in the next round. `isOpen` is true if the user did not fix the length of training. */
export function stepsOfNext(
  stepping: Stepping,
  { round, rounds, isOpen }: Rounds & { readonly isOpen: boolean },
): number {
  const { planned, looks } = stepping;
  const ofMix = isOpen ? labelEntropy(labelsOf(stepping)) : null;
  const [last, earlier = Infinity] = [looks.at(-1), looks.at(-3) ?? looks.at(0)];
  if (ofMix === null || last === undefined) return planned;
  if (last < littleLeft * ofMix) return Math.min(planned, last < nothingLeft * ofMix ? lastSteps : stepsBetweenChecks);
  const isWorthIt = last > muchLeft * ofMix && last < plateauRatio * earlier;
  return round === rounds && isWorthIt ? lastRoundFactor * planned : planned;
}
