// Aggregates the gradients of one step of synchronous training. It takes their mean, weighted by the rows that each represents, after
// clipping those of hospitals whose gradients are consistently too large. Sums follow the order of ids, never the order of arrival.

import { clipGradient, updateMeanSquare, ratioToTypicalNorm } from '../../ml/aggregation/clip-gradients.ts';
import { federatedAverage } from '../../ml/aggregation/fedavg.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { discardFactor } from '../../common/wire/aggregation-rule.ts';
import type { Outlier } from './coordinator-snapshot.ts';
import { weightOf, withPart, type Share } from './batch-schedule.ts';

export type Gradient = { readonly examples: number; readonly loss: number; readonly tensors: NamedTensors };

export type CombinedStep = { readonly mean: NamedTensors; readonly loss: number; readonly shares: Share[] };

/** Weights can be fractions of a row, but `federatedAverage` needs integers, so they are multiplied by this factor. */
const weightUnits = 2 ** 20;

/** @param clip The largest multiple of the typical gradient norm that is not clipped. Undefined disables clipping. */
export function combineStep(
  before: readonly Share[],
  gradients: ReadonlyMap<string, Gradient>,
  clip: number | undefined,
): CombinedStep {
  const shares = before.map((share) => {
    const gradient = gradients.get(share.participant);
    if (gradient === undefined) return share;
    const meanSquare = updateMeanSquare(share.meanSquare, gradient.tensors);
    return { ...share, meanSquare, peakSquare: Math.max(meanSquare, peakOf(share)) };
  });
  const counted = shares.flatMap((share) => {
    const gradient = gradients.get(share.participant);
    return gradient === undefined ? [] : [{ share, gradient, weight: weightOf(share) }];
  });
  const clipped = (share: Share, tensors: NamedTensors): NamedTensors => {
    if (clip === undefined) return tensors;
    const times = timesOf(share, shares);
    return times <= clip ? tensors : clipGradient(tensors, times, clip, suspicionOf(share, shares));
  };
  const mean = federatedAverage(
    counted.map(({ share, gradient: { tensors }, weight }) => ({
      participant: share.participant,
      examples: Math.max(1, Math.round(weight * weightUnits)),
      tensors: clipped(share, tensors),
    })),
  );
  const rows = counted.reduce((sum, { weight }) => sum + weight, 0);
  const loss = counted.reduce((sum, { gradient, weight }) => sum + gradient.loss * (weight / rows), 0);
  return {
    mean,
    loss,
    shares: shares.map((share) => {
      const gradient = gradients.get(share.participant);
      return gradient === undefined ? share : withPart(share, gradient);
    }),
  };
}

/** Returns the hospitals whose gradients are too large, or all zeros, at the end of a round. */
export function outliersOf(shares: readonly Share[], round: number, clip: number | undefined): Outlier[] {
  if (clip === undefined) return [];
  return shares.flatMap((share): Outlier[] => {
    const { participant, meanSquare } = share;
    const times = suspicionOf(share, shares);
    if (meanSquare === 0) return [{ participant, round, what: 'unchanged', times }];
    if (times <= clip) return [];
    return [{ participant, round, what: times > discardFactor * clip ? 'huge' : 'large', times }];
  });
}

const peakOf = ({ peakSquare, meanSquare }: Share): number => peakSquare ?? meanSquare ?? 0;

/**
 * Once most rows are fitted, gradients are near zero, and an honest hospital with one row left to learn has many times the typical norm. It
 * is clipped like any other, but is reported or discarded only if its peak norm is also an outlier among the hospitals' peaks.
 */
const suspicionOf = (share: Share, shares: readonly Share[]): number =>
  Math.min(
    timesOf(share, shares),
    ratioToTypicalNorm(peakOf(share), shares.filter(({ meanSquare }) => meanSquare !== null).map(peakOf)),
  );

const timesOf = ({ meanSquare }: Share, shares: readonly Share[]): number =>
  ratioToTypicalNorm(
    meanSquare ?? 0,
    shares.flatMap((share) => share.meanSquare ?? []),
  );
