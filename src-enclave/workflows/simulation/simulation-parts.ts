// The dependencies that a caller passes to a simulation: where its rounds run, when it may pause, and how its data is opened.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import type { OpenDatasets } from '../../data/registry/dataset-access.ts';
import type { PausePoint, RunContext } from '../runs/run-context.ts';
import type { DataControls } from '../runs/run-data.ts';
import type { OpenEngine } from '../runs/compute/run-engine.ts';

/** Evaluates the shared adapter of a round and records in the journal that it has done so. */
export type FollowRound = (adapter: NamedTensors, round: number) => AsyncGenerator<RunEvent, void, void>;

/** Runs all remaining rounds as a study, in this process or on child processes. The shared adapter is kept in the context's state. */
export type RunRounds = (
  context: RunContext,
  options: SimulateOptions,
  followRound: FollowRound,
) => AsyncGenerator<RunEvent, void, void>;

export type SimulationParts = {
  readonly pausePoint?: PausePoint;
  /** A heartbeat that is called during long evaluations, which emit no events until they end. */
  readonly onHeartbeat?: () => void;
  readonly runRounds: RunRounds;
  /** Fixes the terms that the virtual hospitals approve, before the model reads any of their texts. */
  readonly approveTerms?: (context: RunContext, options: SimulateOptions) => AsyncGenerator<RunEvent, void, void>;
  readonly datasets?: OpenDatasets | null;
  /** Opens the engine. The default is the unshielded engine in this process. */
  readonly openEngine?: OpenEngine | undefined;
  /** Receives the progress of reading the data file. */
  readonly onReading?: DataControls['onReading'];
};
