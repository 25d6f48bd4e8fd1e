// Decodes a run's stored plan into its training mode and schedule, as `decodeTerms` does for a study. Each mode stores its settings in a
// different place, and earlier releases omit fields. The decoded value is never stored, hashed or sent.

import type { LinearTerms } from '../../wire/linear-sums.ts';
import { areEpochsOpen, type RunPlan, type Split, type SplitLinear } from './run-events.ts';

/** `linear` is the linear stage of the run's main model, if there is one. */
type ByMode = Readonly<
  | { mode: 'central'; linear: RunPlan['training']['headFirst']; split?: never }
  | { mode: 'rounds' | 'steps'; linear: LinearTerms | undefined; split?: never }
  | { mode: 'split'; linear: SplitLinear | undefined; split: Split }
>;

type DecodedPlan = ByMode & {
  /** The planned epochs of all rounds together. */
  readonly totalEpochs: number;
  /** True if the linear stage decides the epochs, so that `totalEpochs` is only their minimum. */
  readonly areEpochsOpen: boolean;
  /** The number of lower layers that get no adapter, apart from those before the cut of a split model. */
  readonly frozenLayers: number;
};

function byMode({ training, federation }: RunPlan): ByMode {
  if (federation === null) return { mode: 'central', linear: training.headFirst };
  const { split, together = 'rounds', linear } = federation;
  return split ? { mode: 'split', split, linear: split.linear } : { mode: together, linear };
}

export function decodePlan(plan: RunPlan): DecodedPlan {
  const { epochs, cut = 0 } = plan.training;
  return {
    ...byMode(plan),
    totalEpochs: Math.round((plan.federation?.rounds ?? 1) * epochs),
    areEpochsOpen: areEpochsOpen(plan),
    frozenLayers: cut,
  };
}

/** Returns true if the server's optimiser takes all steps, as in synchronous training and in split training. */
export function hasServerOptimiser(plan: RunPlan | null): boolean {
  const mode = plan && byMode(plan).mode;
  return mode === 'steps' || mode === 'split';
}
