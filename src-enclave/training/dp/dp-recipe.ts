// How long DP-SGD trains, and on how much of the people in a step, where nobody chose. It does not go by the number of people: the terms
// of a study fix it, and the noise with it, before any hospital has joined. The noise of a step does not grow with its batch, so
// batches are large and steps few. docs/privacy.md has what it reaches.

import type { DpSchedule } from '../../protocol/dp/dp-plan.ts';

/** Over the data, in all rounds together. A head's are cheap: it reads each text once. */
export const dpPasses = (isHeadOnly: boolean): number => (isHeadOnly ? 30 : 16);
const enoughSteps = 120;
const [leastRate, mostRate] = [1 / 16, 1 / 4];
/**
 * An adapter's is below nearly all gradients, since Adam goes by direction alone. A head's leaves those of rows that it gets right
 * short: else the commonest label would outweigh the others for good.
 */
const clipNorms = { head: 1, adapter: 0.1 } as const;

const stepsFor = (passes: number, sampleRate: number, rounds: number): number =>
  rounds * Math.max(1, Math.round(passes / rounds / sampleRate));

type ToTrain = {
  readonly isHeadOnly: boolean;
  /** In all rounds together. */
  readonly passes: number;
  readonly rounds: number;
};

export function dpRecipe({ isHeadOnly, passes, rounds }: ToTrain): DpSchedule {
  const sampleRate = Math.min(mostRate, Math.max(leastRate, passes / enoughSteps));
  const clipNorm = isHeadOnly ? clipNorms.head : clipNorms.adapter;
  return { sampleRate, steps: stepsFor(passes, sampleRate, rounds), clipNorm };
}

/** As options and terms have it. */
type Chosen = {
  readonly dpSgd?: DpSchedule | undefined;
  readonly batch: number;
  /** Of one round. */
  readonly epochs: number;
  readonly hasSmallerBatches?: boolean | undefined;
};

/** The recipe's where there is one. Else it follows from the batch: a person chose that, or the run is of an earlier version. */
export function scheduleOf(
  { dpSgd, batch, epochs, hasSmallerBatches }: Chosen,
  people: number,
  rounds = 1,
): DpSchedule {
  if (dpSgd !== undefined) return dpSgd;
  const fitting = Math.min(512, Math.max(32, 2 ** Math.round(Math.log2(people / 16))));
  const sampleRate = Math.min(1, (hasSmallerBatches === true ? fitting : batch) / people);
  return { sampleRate, steps: stepsFor(rounds * epochs, sampleRate, rounds), clipNorm: clipNorms.adapter };
}
