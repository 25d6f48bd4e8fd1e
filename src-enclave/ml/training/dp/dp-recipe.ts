// The default number of steps and sampling rate of DP-SGD. They do not depend on the number of people, because a study fixes them, and with
// them the noise level, before any hospital has joined. A step's noise does not grow with its batch, so batches are large and steps are
// few. docs/accuracy.md has the results.

import type { DpSchedule } from '../../../common/schemas/dp/dp-plan.ts';

/**
 * Returns the default number of epochs over all rounds. Epochs are cheap if only the head is trained, because each text is encoded once.
 */
export const dpPasses = (isHeadOnly: boolean): number => (isHeadOnly ? 30 : 16);
const enoughSteps = 120;
const [minSampleRate, maxSampleRate] = [1 / 16, 1 / 4];
/**
 * An adapter's clipping norm is below nearly all gradient norms, since Adam is insensitive to scale. A head's is higher, so that correctly
 * classified rows keep their small gradients. Otherwise the most common label would always outweigh the others.
 */
const clipNorms = { head: 1, adapter: 0.1 } as const;

const stepsFor = (passes: number, sampleRate: number, rounds: number): number =>
  rounds * Math.max(1, Math.round(passes / rounds / sampleRate));

type ToTrain = {
  readonly isHeadOnly: boolean;
  /** The number of epochs over all rounds. */
  readonly passes: number;
  readonly rounds: number;
};

export function dpRecipe({ isHeadOnly, passes, rounds }: ToTrain): DpSchedule {
  const sampleRate = Math.min(maxSampleRate, Math.max(minSampleRate, passes / enoughSteps));
  const clipNorm = isHeadOnly ? clipNorms.head : clipNorms.adapter;
  return { sampleRate, steps: stepsFor(passes, sampleRate, rounds), clipNorm };
}

/** The relevant settings, as the options and the terms store them. */
type Chosen = {
  readonly dpSgd?: DpSchedule | undefined;
  readonly batch: number;
  /** The number of epochs in one round. */
  readonly epochs: number;
  readonly hasSmallerBatches?: boolean | undefined;
};

/**
 * Returns the recipe's DP-SGD schedule if it has one. Otherwise it is derived from the batch size, as when the user set that.
 */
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
