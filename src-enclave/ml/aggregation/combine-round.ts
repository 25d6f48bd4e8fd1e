// Computes the next shared adapter from a round's contributions, as the study's terms specify: outliers are clipped and reported, the
// aggregation rule is applied, and a server optimiser may take a step. The result is bit-identical for any order of arrival. Without
// outliers, the default rule gives exactly the result of federated averaging.

import { assertNever } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { discardFactor, type AggregationRule } from '../../common/wire/aggregation-rule.ts';
import { bulyan } from './bulyan.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';
import { federatedAverage } from './fedavg.ts';
import { momentumStep } from './fedavgm.ts';
import { adaptiveStep } from './fedopt.ts';
import { averageTrainedRows } from './head-rows.ts';
import { multiKrum } from './krum.ts';
import { averageProducts } from './lora-product.ts';
import { coordinateMedian, medianOfSorted } from './median.ts';
import { changeNorm, clipChange } from './norm-clipping.ts';
import type { ServerState } from './server-state.ts';
import { trimmedMean } from './trimmed-mean.ts';

/** Describes a contribution that is an outlier. It holds only counts and ratios. */
export type Outlier = {
  readonly participant: string;
  /**
   * `large`: the update was `times` as large as is typical for its row count, and was clipped. `huge`: it was so large that the averaging
   * rules discard it. `unchanged`: the hospital returned the adapter that it had received.
   */
  readonly kind: 'large' | 'huge' | 'unchanged';
  readonly times: number;
};

export type CombinedRound = {
  readonly adapter: NamedTensors;
  /** The server optimiser's new state, or null if there is no server optimiser. */
  readonly state: ServerState | null;
  readonly standouts: readonly Outlier[];
};

const momentum = 0.9;
const betas = [0.9, 0.99] as const;
const floor = 1e-3;

/**
 * Aggregates the contributions of one round.
 * @param start The adapter that the hospitals started the round from.
 * @param state The server optimiser's state after the previous round, or null in the first round.
 * @throws AggregationError; RangeError for fewer contributions than the rule needs.
 */
export function combineRound(
  start: NamedTensors,
  contributions: readonly Contribution[],
  how: AggregationRule,
  state: ServerState | null,
): CombinedRound {
  const ordered = inOrderOfIds(contributions);
  const norms = ordered.map(({ tensors }) => changeNorm(start, tensors));
  const usual = typicalNorms(ordered, norms);
  const { clip = Infinity } = how;
  const measured = ordered.map((contribution, index) => {
    const [norm, usualNorm] = [norms[index] ?? 0, usual[index] ?? Infinity];
    const times = norm / usualNorm;
    return {
      contribution: clipped(start, contribution, norm, clip * usualNorm),
      kind: kindOf(norm, times, clip),
      times,
    };
  });
  // Only the averaging rules discard outliers. The robust rules tolerate them, and need the full number of contributions.
  const isMean = how.rule === 'mean' || how.rule === 'lora-product';
  const counting = measured.filter(({ kind }) => !isMean || (kind !== 'unchanged' && kind !== 'huge'));
  const heard = counting.length === 0 ? measured : counting;
  const combined = combine(
    start,
    heard.map(({ contribution }) => contribution),
    how,
  );
  const standouts = measured.flatMap(({ contribution: { participant }, kind, times }) =>
    // With logit-adjusted losses, a hospital with only one label has nothing to learn, so an unchanged adapter is not reported.
    kind === null || (kind === 'unchanged' && how.adjustsLosses === true) ? [] : [{ participant, kind, times }],
  );
  if (how.server === undefined) return { adapter: combined, state: null, standouts };
  const { kind, rate } = how.server;
  const step =
    kind === 'fedavgm'
      ? momentumStep(state, start, combined, { rate, momentum })
      : adaptiveStep(state, start, combined, { kind, rate, betas, floor });
  return { ...step, standouts };
}

/**
 * Returns the typical update norm for each contribution's row count. Every row adds the same number of optimiser steps, of similar length
 * and in nearly uncorrelated directions, so the norm grows with the square root of the row count. The result is infinite if fewer than
 * three hospitals changed anything, because it is then impossible to tell which is typical.
 */
function typicalNorms(ordered: readonly Contribution[], norms: readonly number[]): readonly number[] {
  const byRow = Float64Array.from(
    ordered.flatMap(({ examples }, index) => (norms[index] ? [norms[index] / Math.sqrt(examples)] : [])),
  ).sort();
  const median = byRow.length < 3 ? Infinity : medianOfSorted(byRow);
  return ordered.map(({ examples }) => median * Math.sqrt(examples));
}

/** Classifies an outlier. Returns null if the contribution is not one. */
function kindOf(norm: number, times: number, clip: number): Outlier['kind'] | null {
  if (norm === 0) return 'unchanged';
  if (times <= clip) return null;
  return times > discardFactor * clip ? 'huge' : 'large';
}

function clipped(start: NamedTensors, contribution: Contribution, norm: number, limit: number): Contribution {
  if (norm <= limit) return contribution;
  const { participant, examples } = contribution;
  return {
    participant,
    examples,
    get tensors() {
      return clipChange(start, contribution.tensors, limit, norm);
    },
  };
}

function combine(start: NamedTensors, contributions: readonly Contribution[], how: AggregationRule): NamedTensors {
  const { rule, hostile = 1 } = how;
  const count = contributions.length;
  switch (rule) {
    case 'mean':
    case 'lora-product': {
      const mean = rule === 'mean' ? federatedAverage(contributions) : averageProducts(contributions);
      return how.adjustsLosses === true ? new Map([...mean, ...averageTrainedRows(start, contributions)]) : mean;
    }
    case 'median':
      return coordinateMedian(contributions);
    case 'trimmed-mean':
      return trimmedMean(contributions, hostile);
    case 'krum':
      return multiKrum(contributions, hostile, 1);
    case 'multi-krum':
      return multiKrum(contributions, hostile, count - hostile - 1);
    case 'bulyan':
      return bulyan(contributions, hostile);
    default:
      return assertNever(rule);
  }
}
