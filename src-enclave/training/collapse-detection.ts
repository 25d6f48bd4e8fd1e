// Whether a training learns anything at all, seen early enough to begin again more gently. Pure
// decisions over a small state, so that a run that is continued decides alike.

import { labelsOf, type Targeted } from '../model/objectives/objective.ts';

type Norms = {
  readonly firstNorm: number;
  /** Of the steps since the last look. */
  readonly normSum: number;
};
export const noNorms: Norms = { firstNorm: 0, normSum: 0 };

export type WatchState = Norms & {
  readonly restarts: number;
  /** Of the trainer, at the last look. */
  readonly lossSum: number;
};
export const initialWatch: WatchState = { restarts: 0, lossSum: 0, ...noNorms };

export const stepsBetweenLooks = 50;
const firstSteps = 20;
/** A model that knows no more than how common each answer is has a loss of 1 of this; one that learns is soon well below. */
const knowsNothing = 0.98;
/** Beyond both, the factor and what is added, it knows less than that: its steps are too long. */
const worseThanNothing = { times: 1.15, more: 0.1 };
/**
 * A model that has collapsed gives one answer whatever it reads, and its gradients are below half of the first ones. One that is yet
 * to begin, as where two texts are compared, has them as long as at first, for up to 150 steps (docs/accuracy.md).
 */
const collapsed = 0.6;
/** What the rates are multiplied by when a training begins again. */
const gentler = 1 / 3;

/**
 * The loss of always giving each answer its share of the rows, in nats: what a model has that learned the mix of answers and nothing
 * else. From how many rows have each label; null where there is none.
 */
export function lossOfMix(labelCounts: readonly number[]): number | null {
  const all = labelCounts.reduce((sum, count) => sum + count, 0);
  if (all === 0) return null;
  return labelCounts.reduce((sum, count) => (count === 0 ? sum : sum - (count / all) * Math.log(count / all)), 0);
}

/** What a training is like that learned the mix of answers and nothing else. */
type MixOnly = {
  readonly loss: number;
  /** Its gradients beside the first ones, which also have to learn the mix: shorter where some answers are rare. */
  readonly length: number;
};

/**
 * From how many rows have each label, in batches of so many. A gradient is about as long as the mean error of its batch: at first that of
 * giving all answers alike, a part of which is the same in each batch.
 */
export function mixOnly(labelCounts: readonly number[], batch: number): MixOnly | null {
  const loss = lossOfMix(labelCounts);
  if (loss === null) return null;
  const all = labelCounts.reduce((sum, count) => sum + count, 0);
  const squares = labelCounts.reduce((sum, count) => sum + (count / all) ** 2, 0);
  const alike = 1 / labelCounts.length;
  return { loss, length: Math.sqrt((1 - squares) / batch / (squares - alike + (1 - alike) / batch)) };
}

export function countLabels(texts: readonly Targeted[], classes: number): number[] {
  const counts = Array.from({ length: classes }, () => 0);
  for (const label of texts.flatMap(labelsOf)) if (label >= 0) counts[label] = (counts[label] ?? 0) + 1;
  return counts;
}

/** After step number `step`, counted from 1 since the training began. */
export function withNorm({ firstNorm, normSum }: Norms, norm: number, step: number): Norms {
  return {
    firstNorm: step <= firstSteps ? firstNorm + norm / firstSteps : firstNorm,
    normSum: (step % stepsBetweenLooks === 1 ? 0 : normSum) + norm,
  };
}

/**
 * To be asked every `stepsBetweenLooks` steps: whether those since the last look, with this mean loss, learned nothing, and more of them
 * would not either.
 */
export function isStuck(meanLoss: number, { firstNorm, normSum }: Norms, step: number, mix: MixOnly | null): boolean {
  // The first steps warm up.
  if (mix === null || step <= stepsBetweenLooks) return false;
  const { times, more } = worseThanNothing;
  if (meanLoss >= Math.max(times * mix.loss, mix.loss + more)) return true;
  return meanLoss >= knowsNothing * mix.loss && normSum / stepsBetweenLooks < collapsed * mix.length * firstNorm;
}

/** @param restarts How often it began again. */
export function gentlerRate(rate: number, restarts: number): number {
  return rate * gentler ** restarts;
}

/** Both are said where it begins again, here or at a server. */
export const learnedNothing = (steps: number): string =>
  `After ${steps} steps the model knows no more than how common each answer is.`;
export const beginsAgain = 'It begins again with a third of the learning rate.';
