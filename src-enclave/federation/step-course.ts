// How long hospitals train together step by step, and how fast: as the plan has it, unless the losses say otherwise. Where nothing is
// learned all begin again from the first adapter, more gently; where all is learned the rounds that follow are short, and where there is
// still much to learn the last one is long. The rates go with it: they end near 0 whatever a round's length.

import { linearSchedule, scheduleFactor } from '../training/optimizer/schedule.ts';
import {
  gentlerRate,
  isStuck,
  lossOfMix,
  mixOnly,
  noNorms,
  stepsBetweenLooks,
  withNorm,
} from '../training/collapse-detection.ts';
import type { Stepping } from './coordinator-snapshot.ts';

/** Of the loss of knowing no more than the mix of answers: what is left to learn below it. */
const [nothingLeft, littleLeft, muchLeft] = [0.02, 0.15, 0.5];
/** So many steps let the rates come to their end. */
const lastSteps = 10;
/** Of the loss two looks before: a training that is above it stands still, and more steps would not help. */
const stillFalls = 0.9;
/** How much longer a last round may be. */
const longer = 2;

/** Before it is known how many rows there are. */
export const notBegun: Stepping = {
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

/** The linear stage has the first round to itself if there are several. Returns the open round and all rounds without that one. */
export function tuningRounds({ linear }: Stepping, { round, rounds }: Rounds): Rounds {
  const taken = linear?.facts && rounds > 1 ? 1 : 0;
  return { round: round - taken, rounds: rounds - taken };
}

/** What the learning rates are multiplied by in the open step. */
export function rateOfStep(
  { planned, steps, step, begunAfter, rateShare, restarts }: Stepping,
  { round, rounds, warmupFraction }: Rounds & { readonly warmupFraction: number },
): number {
  const ownBegin = round === 1 ? begunAfter : 0;
  const share = (step - 1 - ownBegin) / (steps - ownBegin);
  const place = (round - 1 + share) * planned;
  return gentlerRate(rateShare * scheduleFactor(linearSchedule(rounds * planned, warmupFraction), place), restarts);
}

/** For whoever watches: steps in earlier rounds, and in later ones as far as is known. */
export function stepsAround({ planned, before }: Stepping, { round, rounds }: Rounds) {
  return { before, ahead: (rounds - round) * planned };
}

type Attendance = { readonly participant: string; readonly isAway: boolean };

/** Those who have joined. */
export const membersOf = ({ pool, shares }: Stepping): readonly Attendance[] => pool?.members ?? shares;

export function withAway<Member extends Attendance>(
  members: readonly Member[],
  participants: readonly string[],
  isAway: boolean,
): Member[] {
  return members.map((member) => (participants.includes(member.participant) ? { ...member, isAway } : member));
}

/** Of all hospitals. */
export const rowsOf = ({ pool, shares }: Stepping): number =>
  pool?.rows ?? shares.reduce((sum, { rows }) => sum + rows, 0);

/** Rows of all by label; none where a hospital does not tell its labels, or has none. */
export function labelsOf({ pool, shares }: Stepping): readonly number[] {
  if (pool !== undefined) return pool.labels;
  const told = shares.flatMap(({ labels }) => (labels === undefined ? [] : [labels]));
  const [first = []] = told;
  if (told.length < shares.length) return [];
  return first.map((_, label) => told.reduce((sum, counts) => sum + (counts[label] ?? 0), 0));
}

type Followed = Pick<Stepping, 'taken' | 'lossSum' | 'looks' | 'firstNorm' | 'normSum'>;

/** One more step was taken, with this loss and a mean gradient of this length. */
export function withStep(stepping: Stepping, loss: number, gradientNorm: number): Followed {
  const taken = stepping.taken + 1;
  const lossSum = stepping.lossSum + loss;
  const followed = { taken, ...withNorm(stepping, gradientNorm, taken) };
  if (taken % stepsBetweenLooks !== 0) return { ...followed, lossSum, looks: stepping.looks };
  return { ...followed, lossSum: 0, looks: [...stepping.looks.slice(-2), lossSum / stepsBetweenLooks] };
}

/** Whether the steps since the last look have just learned nothing, and more would not. */
export function learnsNothing(stepping: Stepping): boolean {
  const { taken, looks, batch } = stepping;
  if (taken % stepsBetweenLooks !== 0) return false;
  return isStuck(looks.at(-1) ?? 0, stepping, taken, mixOnly(labelsOf(stepping), batch));
}

/** From the first adapter: the steps so far stay numbered, as a longer first round. */
export function begunAgain({ step, planned, restarts }: Stepping): Partial<Stepping> {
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

/** How many steps the round has that comes next. `isOpen`: nobody chose how long to train. */
export function stepsOfNext(
  stepping: Stepping,
  { round, rounds, isOpen }: Rounds & { readonly isOpen: boolean },
): number {
  const { planned, looks } = stepping;
  const ofMix = isOpen ? lossOfMix(labelsOf(stepping)) : null;
  const [last, earlier = Infinity] = [looks.at(-1), looks.at(-3) ?? looks.at(0)];
  if (ofMix === null || last === undefined) return planned;
  if (last < littleLeft * ofMix) return Math.min(planned, last < nothingLeft * ofMix ? lastSteps : stepsBetweenLooks);
  const isWorthIt = last > muchLeft * ofMix && last < stillFalls * earlier;
  return round === rounds && isWorthIt ? longer * planned : planned;
}
