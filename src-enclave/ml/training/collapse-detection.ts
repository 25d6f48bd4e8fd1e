// Detects that training has collapsed, early enough to restart it with lower learning rates. The functions are pure and their state is
// small, so a resumed run makes the same decisions.

import { labelsOf, type Targeted } from '../model/objectives/objective.ts';
import { tuningConstants } from '../../common/options/tuning-policy.ts';
import type { LossTrend } from './divergence.ts';

type Norms = {
  readonly firstNorm: number;
  /** The sum of the gradient norms since the last check. */
  readonly normSum: number;
};
export const noNorms: Norms = { firstNorm: 0, normSum: 0 };

export type WatchState = Norms & {
  readonly trend?: LossTrend | undefined;
  readonly restarts: number;
  /** The trainer's cumulative loss at the last check. */
  readonly lossSum: number;
};
export const initialWatch: WatchState = { restarts: 0, lossSum: 0, ...noNorms };

const { stepsBetweenChecks, firstSteps, priorLossRatio, divergenceMargins, collapsedNormRatio, restartRateFactor } =
  tuningConstants.collapse;

/**
 * Returns the entropy of the label distribution in nats, which is the loss of a model that has learned only the label prior. Returns null
 * if there are no rows.
 */
export function labelEntropy(labelCounts: readonly number[]): number | null {
  const all = labelCounts.reduce((sum, count) => sum + count, 0);
  if (all === 0) return null;
  return labelCounts.reduce((sum, count) => (count === 0 ? sum : sum - (count / all) * Math.log(count / all)), 0);
}

/** The expected statistics of a model that has learned only the label prior. */
type PriorOnlyStats = {
  readonly loss: number;
  /**
   * Its gradient norm relative to the initial one. The ratio is smaller if some labels are rare, because the initial gradients also learn
   * the prior.
   */
  readonly length: number;
};

/**
 * Computes those statistics from the label counts and the batch size, or returns null if there are no rows. A gradient's norm is roughly
 * proportional to the mean error of its batch. Initially that is the error of uniform predictions, part of which is the same in every
 * batch.
 */
export function priorOnlyStats(labelCounts: readonly number[], batch: number): PriorOnlyStats | null {
  const loss = labelEntropy(labelCounts);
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

/** Adds the gradient norm of a step to the statistics. `step` counts from 1 since training last started. */
export function withNorm({ firstNorm, normSum }: Norms, norm: number, step: number): Norms {
  return {
    firstNorm: step <= firstSteps ? firstNorm + norm / firstSteps : firstNorm,
    normSum: (step % stepsBetweenChecks === 1 ? 0 : normSum) + norm,
  };
}

/**
 * Returns true if the steps since the last check, with this mean loss, learned nothing and further steps would not either. Call it every
 * `stepsBetweenChecks` steps.
 */
export function isStuck(
  meanLoss: number,
  { firstNorm, normSum }: Norms,
  step: number,
  mix: PriorOnlyStats | null,
): boolean {
  // The first interval is not judged, because it includes the warm-up.
  if (mix === null || step <= stepsBetweenChecks) return false;
  const { times, more } = divergenceMargins;
  if (meanLoss >= Math.max(times * mix.loss, mix.loss + more)) return true;
  return (
    meanLoss >= priorLossRatio * mix.loss && normSum / stepsBetweenChecks < collapsedNormRatio * mix.length * firstNorm
  );
}

/** Returns the learning rate after the given number of restarts. */
export function rateAfterRestarts(rate: number, restarts: number): number {
  return rate * restartRateFactor ** restarts;
}

/** This sentence and `beginsAgain` are shown when training restarts, locally or on a server. */
export const notLearning = (steps: number): string =>
  `After ${steps} steps, the training loss shows that the model has collapsed or diverged.`;
export const beginsAgain = 'Training restarts with a third of the learning rate.';
/** The server of a split model reports only that it restarts. */
export const splitRestartWarning = {
  kind: 'warning',
  code: 'begun-again',
  message: `Fine-tuning has collapsed or diverged. ${beginsAgain}`,
} as const;
