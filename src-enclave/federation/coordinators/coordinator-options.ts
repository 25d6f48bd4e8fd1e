// The options that a coordinator is created with: the participants, the number of rounds, the quorum and deadline, and the plan for
// synchronous training.

import type { Clock } from '../../common/base/clock.ts';
import type { DivergenceCheck } from '../../ml/training/divergence.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { AggregationRule } from '../../common/wire/aggregation-rule.ts';
import type { HeadSteps } from '../../common/schemas/recipe.ts';
import type { LinearTerms } from '../../common/wire/linear-sums.ts';
import type { AfterLinearStage } from '../../ml/training/federated/stepping-plan.ts';
import type { LinearTask } from '../../ml/training/linear/fit-linear.ts';
import type { ContributionStore } from './contribution-store.ts';
import type { Stepping } from './coordinator-snapshot.ts';
import type { AdamWSettings } from '../../ml/training/optimizer/adamw.ts';

export type CoordinatorOptions = {
  /** True if the only participant is the server of a split model. Its result may be a complete model, and is published as it is. */
  readonly isSplit?: boolean | undefined;
  /** True if secure sums choose the kept round although there is no linear stage. */
  readonly hasValidationSums?: boolean | undefined;
  /** The ids of the permitted participants. Each is unique and has 1 to 128 characters. */
  readonly participants: readonly string[];
  readonly rounds: number;
  /** The number of contributions that suffice once the deadline has passed, from 1 to the number of participants. */
  readonly quorum: number;
  /** The hexadecimal SHA-256 of the terms that every hospital approved. The property is named after its key in the stored state. */
  readonly planHash: string;
  readonly initialAdapter: NamedTensors;
  /** The time allowed for a round, from its announcement. If null, a round ends only when all have contributed. */
  readonly deadlineMs: number | null;
  /** If given, the time allowed grows to this multiple of the slowest hospital's measured time. */
  readonly deadlineFactor?: number | undefined;
  /** The coordinator uses the wall-clock time, because deadlines outlive the process. */
  readonly clock: Clock;
  /** The aggregation rule. The default is FedAvg, weighted by example count. */
  readonly aggregation?: AggregationRule | undefined;
  /** True if the server is not attested, so that hospitals accept only fixed parameters for secure aggregation. */
  readonly isUnattested?: boolean | undefined;
  /** Where contributions are stored. The default is in memory. */
  readonly contributions?: ContributionStore | undefined;
};

/** `initial` is the adapter before any training. */
export type LinearPlan = LinearTerms & { readonly task: LinearTask; readonly initial: NamedTensors };

export type RoundCoordinatorOptions = CoordinatorOptions & { readonly linear?: LinearPlan | undefined };

/** The optimiser's settings do not apply to head-only steps, which have their own L2 penalty. */
export type SteppingPlan = AdamWSettings & {
  /** Returns the batch size, the steps per round and the learning-rate factor for the total row count of all hospitals. */
  readonly lengthFor: (rows: number, afterLinear?: AfterLinearStage) => Pick<Stepping, 'batch' | 'steps' | 'rateShare'>;
  /** True if the user did not fix the length of training, so that it adapts to the loss. */
  readonly isLengthOpen?: boolean | undefined;
  readonly usesSecureAggregation?: boolean | undefined;
  /** The minimum number of rows behind one hospital's gradient, unless the hospital has fewer rows in total. */
  readonly leastRows: number;
  readonly isCompressed?: boolean | undefined;
  readonly rateOf: (tensor: string) => number;
  readonly warmupFraction: number;
  /** The maximum number of restarts with lower learning rates if the model learns nothing. The default is 0. */
  readonly restarts?: number | undefined;
  readonly divergence?: DivergenceCheck | undefined;
  /** The adapter before any training, to which training returns after a plateau. */
  readonly initial?: NamedTensors;
  /** The head-only steps that training begins with. There are none by default. */
  readonly head?: HeadSteps | undefined;
  /** The linear stage replaces the head-only steps, which remain as the fallback if it is abandoned. */
  readonly linear?: LinearPlan | undefined;
  /**
   * True for DP-SGD under secure aggregation: each sum holds clipped gradients plus noise, and the number of steps does not depend on the
   * rows.
   */
  readonly hasNoise?: boolean | undefined;
  /** How long the first step waits for hospitals that have not joined. By default it waits as long as any other step. */
  readonly startMs?: number | undefined;
};

/**
 * In synchronous training, `quorum` is the number of hospitals needed to continue without the others, and `deadlineMs` is how long one step
 * waits for missing hospitals. Only `clip` and `mostRows` of `aggregation` are used.
 */
export type FedSgdCoordinatorOptions = Omit<CoordinatorOptions, 'contributions'> & { readonly stepping: SteppingPlan };
