// What a coordinator is told at its start: who takes part, how many rounds, what a round waits for.

import type { Clock } from '../base/clock.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import type { AggregationRule } from '../protocol/wire/aggregation-rule.ts';
import type { HeadSteps } from '../protocol/results/run-events.ts';
import type { LinearTerms } from '../protocol/wire/linear-sums.ts';
import type { AfterLinearStage } from '../training/federated/stepping-plan.ts';
import type { LinearTask } from '../training/linear/fit-linear.ts';
import type { ContributionStore } from './contribution-store.ts';
import type { Stepping } from './coordinator-snapshot.ts';

export type CoordinatorOptions = {
  /** Ids of those who may take part, each once, 1 to 128 characters. */
  readonly participants: readonly string[];
  readonly rounds: number;
  /** Those of them that were combined elsewhere, and led to the initial adapter; none unless given. */
  readonly completed?: number | undefined;
  /** How many contributions are enough once the deadline has passed; 1 to the number of participants. */
  readonly quorum: number;
  /** SHA-256 in hexadecimal of the terms that every hospital approved, by its name in the stored state. */
  readonly planHash: string;
  readonly initialAdapter: NamedTensors;
  /** Time for a round from its announcement; null: a round ends only when all have contributed. */
  readonly deadlineMs: number | null;
  /** Its wall clock is used, since deadlines outlive the process. */
  readonly clock: Clock;
  /** How contributions become one. FedAvg weighted by examples unless given. */
  readonly aggregation?: AggregationRule | undefined;
  /** In memory unless given. */
  readonly contributions?: ContributionStore | undefined;
};

export type LinearPlan = LinearTerms & { readonly task: LinearTask };

export type SteppingPlan = {
  /** Rows of a step, steps of a round and share of the learning rates, for so many rows of all hospitals. */
  readonly lengthFor: (rows: number, afterLinear?: AfterLinearStage) => Pick<Stepping, 'batch' | 'steps' | 'rateShare'>;
  /** Nobody chose how long to train: it follows what is learned. */
  readonly isLengthOpen?: boolean | undefined;
  /** The fewest behind a gradient of one hospital, where it has as many. */
  readonly leastRows: number;
  readonly rateOf: (tensor: string) => number;
  readonly warmupFraction: number;
  /** None unless given. Steps of the head alone have their own penalty. */
  readonly weightDecay?: number | undefined;
  /** Times that all may begin again more gently when nothing is learned; none unless given. */
  readonly restarts?: number | undefined;
  /** None unless given. */
  readonly head?: HeadSteps | undefined;
  /** The linear stage takes the place of the steps of the head, which remain for the case that it is abandoned. */
  readonly linear?: LinearPlan | undefined;
  /** Under masks: sums are of clipped gradients and noise, and their number is the same whatever the rows. */
  readonly hasNoise?: boolean | undefined;
  /** How long the first step waits for hospitals that have not joined; left out: as any other. */
  readonly startMs?: number | undefined;
};

/**
 * `quorum`: how many hospitals must be there for steps to go on without the others. `deadlineMs`: how long a step waits for who is
 * missing. `aggregation`: only `clip` and `mostRows` matter here.
 */
export type StepCoordinatorOptions = Omit<CoordinatorOptions, 'contributions'> & { readonly stepping: SteppingPlan };
