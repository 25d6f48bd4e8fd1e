// A round from its contributions to the next shared adapter, as a study's terms have it: what stands out is cut back and named,
// the rule makes one of all, and a server optimiser may take the step. The same contributions give the same bits, in
// whatever order they came; where nothing stands out, the default is federated averaging to the bit.

import { assertNever } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { hopeless, type AggregationRule } from '../protocol/wire/aggregation-rule.ts';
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

/** A contribution that stands out, and what it did. Counts and proportions only. */
export type Outlier = {
  readonly participant: string;
  /**
   * `large`: it changed `times` as much as is usual for as many rows, and was cut back. `huge`: so much that it did not count.
   * `unchanged`: it gave back what it had got.
   */
  readonly kind: 'large' | 'huge' | 'unchanged';
  readonly times: number;
};

export type CombinedRound = {
  readonly adapter: NamedTensors;
  /** Null without a server optimiser. */
  readonly state: ServerState | null;
  readonly standouts: readonly Outlier[];
};

const momentum = 0.9;
const betas = [0.9, 0.99] as const;
const floor = 1e-3;

/**
 * @param start What the hospitals began the round with.
 * @param state What the server optimiser gave with the last round; null in the first.
 * Throws AggregationError; RangeError for fewer contributions than the rule needs.
 */
export function combineRound(
  start: NamedTensors,
  contributions: readonly Contribution[],
  how: AggregationRule,
  state: ServerState | null,
): CombinedRound {
  const ordered = inOrderOfIds(contributions);
  const norms = ordered.map(({ tensors }) => changeNorm(start, tensors));
  const usual = usualNorms(ordered, norms);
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
  // The other rules bear them by themselves, and need the number.
  const isMean = how.rule === 'mean' || how.rule === 'lora-product';
  const counting = measured.filter(({ kind }) => !isMean || (kind !== 'unchanged' && kind !== 'huge'));
  const heard = counting.length === 0 ? measured : counting;
  const combined = combine(
    start,
    heard.map(({ contribution }) => contribution),
    how,
  );
  const standouts = measured.flatMap(({ contribution: { participant }, kind, times }) =>
    // With adjusted losses, a hospital of one label has nothing to learn by itself.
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
 * How long a change is that rests on as many rows: each takes the same number of optimiser steps of about the same length in
 * directions that hardly agree, so that the norm grows with the root of the rows. Infinite where two or fewer changed anything:
 * nobody could say which of them is the usual one.
 */
function usualNorms(ordered: readonly Contribution[], norms: readonly number[]): readonly number[] {
  const byRow = Float64Array.from(
    ordered.flatMap(({ examples }, index) => (norms[index] ? [norms[index] / Math.sqrt(examples)] : [])),
  ).sort();
  const median = byRow.length < 3 ? Infinity : medianOfSorted(byRow);
  return ordered.map(({ examples }) => median * Math.sqrt(examples));
}

/** Null for a contribution that does not stand out. */
function kindOf(norm: number, times: number, clip: number): Outlier['kind'] | null {
  if (norm === 0) return 'unchanged';
  if (times <= clip) return null;
  return times > hopeless * clip ? 'huge' : 'large';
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
