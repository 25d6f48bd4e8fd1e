// The head-only steps at the start of the first round, if the head is fitted before the adapter. In each step, every hospital sends the
// head's gradient over many of its rows, which it has encoded once. This matches centralised gradient descent, however the labels are
// distributed over the hospitals.

import { clipGradient, updateMeanSquare, ratioToTypicalNorm } from '../../ml/aggregation/clip-gradients.ts';
import { federatedAverage } from '../../ml/aggregation/fedavg.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { labelWeightRange } from '../../common/wire/federation-messages.ts';
import type { HeadSteps } from '../../common/schemas/recipe.ts';
import { balancedWeights } from '../../ml/training/linear/label-prior.ts';
import { linearSchedule, scheduleFactor } from '../../ml/training/optimizer/schedule.ts';
import { warmupFraction } from '../../ml/training/scale-to-dataset.ts';
import type { CombinedStep, Gradient } from './combine-step.ts';
import type { Stepping } from './coordinator-snapshot.ts';
import type { Share } from './batch-schedule.ts';

export const isHeadStep = ({ step, headSteps }: Stepping, round: number): boolean => round === 1 && step <= headSteps;

export const rateOfHeadStep = ({ step, headSteps }: Stepping): number =>
  scheduleFactor(linearSchedule(headSteps, warmupFraction), step - 1);

/** Adds the gradient of an L2 penalty on the head's weights, but not its bias, to the gradient of the mean loss over `rows` rows. */
export function withPenalty(
  gradient: NamedTensors,
  values: NamedTensors,
  { penalty, tensors }: HeadSteps,
  rows: number,
): NamedTensors {
  return new Map(
    [...gradient].map(([name, { shape, values: slopes }]) => {
      const weights = tensors.includes(name) && shape.length === 2 ? values.get(name)?.values : undefined;
      return [
        name,
        { shape, values: weights?.map((weight, at) => (slopes[at] ?? 0) + (penalty / rows) * weight) ?? slopes },
      ];
    }),
  );
}

/**
 * Returns balanced class weights, rounded to powers of √2 so that hospitals learn roughly how rare a label is, but not each other's counts.
 */
export function labelWeightsOf(counts: readonly number[]): number[] {
  const [least, most] = labelWeightRange;
  return balancedWeights(counts).map((weight) =>
    weight === 0 ? most : Math.min(most, Math.max(least, 2 ** (Math.round(2 * Math.log2(weight)) / 2))),
  );
}

/**
 * Returns the mean of the head gradients, weighted by rows. Near the optimum a small hospital legitimately has a large mean gradient, and
 * early on a large hospital has a large summed gradient, so a gradient is clipped only if it is an outlier by both measures. A hospital's
 * rows count only once towards the round's total.
 */
export function combineHeadStep(
  shares: readonly Share[],
  gradients: ReadonlyMap<string, Gradient>,
  clip: number | undefined,
): CombinedStep {
  const counted = shares.flatMap(({ participant, rows }) => {
    const gradient = gradients.get(participant);
    if (gradient === undefined) return [];
    const square = updateMeanSquare(null, gradient.tensors);
    return [{ ...gradient, participant, rows, square, ofSum: square * rows * rows }];
  });
  const [squares, ofSums] = [counted.map(({ square }) => square), counted.map(({ ofSum }) => ofSum)];
  const mean = federatedAverage(
    counted.map(({ participant, rows, tensors, square, ofSum }) => {
      const times = Math.min(ratioToTypicalNorm(square, squares), ratioToTypicalNorm(ofSum, ofSums));
      return {
        participant,
        examples: rows,
        tensors: clip === undefined ? tensors : clipGradient(tensors, times, clip),
      };
    }),
  );
  const allRows = counted.reduce((sum, { rows }) => sum + rows, 0);
  return {
    mean,
    loss: counted.reduce((sum, { rows, loss }) => sum + loss * (rows / allRows), 0),
    shares: shares.map((share) => {
      const gradient = gradients.get(share.participant);
      if (gradient === undefined) return share;
      return { ...share, examples: gradient.examples, lossSum: gradient.examples * gradient.loss };
    }),
  };
}
