// What a simulation is given by whoever starts it: where its rounds run, when it may stand still, who opens its data.

import type { NamedTensors } from '../base/named-tensors.ts';
import type { RunEvent } from '../protocol/results/run-events.ts';
import type { SimulateOptions } from '../protocol/options/run-options.ts';
import type { OpenDatasets } from '../registry/dataset-access.ts';
import type { PausePoint, RunContext } from '../runs/run-context.ts';
import type { DataControls } from '../runs/run-data.ts';
import type { OpenEngine } from '../runs/compute/run-engine.ts';

/** Evaluates the shared adapter of a round and journals that it did. */
export type FollowRound = (adapter: NamedTensors, round: number) => AsyncGenerator<RunEvent, void, void>;

/**
 * Runs all rounds that are left, under a coordinator: in this process, or in a server of its own. The context's state has what
 * hospitals share.
 */
export type RunRounds = (
  context: RunContext,
  options: SimulateOptions,
  followRound: FollowRound,
) => AsyncGenerator<RunEvent, void, void>;

export type SimulationParts = {
  readonly pausePoint?: PausePoint;
  /** Called while a measurement goes on, which tells nothing until its end. */
  readonly onSign?: () => void;
  /** On processes; left out: in this one. They are handed in: a simulation must run where no connection can be opened. */
  readonly runRounds?: RunRounds;
  readonly datasets?: OpenDatasets | null;
  /** Left out: the plain engine of this process. */
  readonly openEngine?: OpenEngine | undefined;
  /** Told how far the file is read. */
  readonly onReading?: DataControls['onReading'];
};
