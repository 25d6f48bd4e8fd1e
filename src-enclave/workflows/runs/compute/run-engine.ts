// Opens the engine of a run. An engine with accelerators (shielded-engine.ts) is injected rather than imported, because this module is also
// loaded by processes that must not be able to open connections or start other processes.

import { createExecutor, type Computing } from '../../../ml/engine/choose-engine.ts';
import type { Executor } from '../../../ml/engine/executor.ts';
import { OnDemandExecutor } from '../../../ml/engine/on-demand-executor.ts';
import { arenaBudget } from '../../../ml/engine/wasm/plan/fitting-plan.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import { isEncoder } from '../../../ml/model/config.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import type { MaskMode } from '../../../common/schemas/results/run-plan.ts';
import { layerWeights } from '../../../ml/training/batching/step-memory.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import type { ThreadChoice } from '../../../common/options/threads.ts';

type RunEngine = {
  readonly executor: Executor;
  /** Frees the weights until the next program is compiled, if there is no program at present. */
  readonly releaseIfIdle?: () => Promise<void>;
  readonly dispose: () => Promise<void>;
};
/** The settings of an engine. `shielding` comes from the plan, so a resumed run keeps its original mode. */
type EngineChoice = ThreadChoice & {
  /** The number of virtual hospitals, if the run is a simulation. */
  readonly hospitals?: number;
  readonly shielding: MaskMode | null;
  /** The addresses of the accelerators. If the list is empty, accelerators are started on this computer. */
  readonly accelerator: readonly string[];
  readonly computing: Computing;
  /** The run's name in the audit log. */
  readonly run?: string;
};
export type OpenEngine = (checkpoint: Checkpoint, choice: EngineChoice) => Promise<RunEngine>;

const minStepBytes = 4e8;

/**
 * Returns the memory for a step in a simulation, whose hospitals and server need some 700 MB of their own. A generative model gets as much
 * as its layers take in float32, and recomputes what does not fit.
 */
function simulationStepBytes({ config }: Checkpoint): number | undefined {
  if (isEncoder(config)) return undefined;
  return Math.min(arenaBudget(), Math.max(minStepBytes, 4 * layerWeights(config)));
}

/** Opens an engine in this process, without accelerators. @throws Failure option-invalid for a shielded run. */
export const openPlainEngine: OpenEngine = async (checkpoint, choice) => {
  const { hospitals, shielding, computing } = choice;
  if (shielding !== null) throw failureFor('option-invalid', 'shieldingUnavailable');
  const stepBytes = hospitals === undefined ? undefined : simulationStepBytes(checkpoint);
  const threads = engineThreads(choice, checkpoint.config);
  const executor = new OnDemandExecutor(() =>
    createExecutor(computing, weightSource(checkpoint.weights), threads, stepBytes),
  );
  return {
    executor,
    releaseIfIdle: async () => await executor.releaseIfIdle(),
    dispose: async () => await executor.dispose(),
  };
};
