// The engine of a run. One with accelerators is handed in (shielded-engine.ts): this module is also loaded by processes that must
// not be able to open connections or start others.

import { createExecutor, type Computing } from '../../engine/choose-engine.ts';
import type { Executor } from '../../engine/executor.ts';
import { Failure } from '../../base/failure.ts';
import type { Checkpoint } from '../../model/checkpoint.ts';
import { weightSource } from '../../model/weights/weight-source.ts';
import type { MaskMode } from '../../protocol/results/run-events.ts';

type RunEngine = { readonly executor: Executor; readonly dispose: () => Promise<void> };
/** `shielding` is the plan's: a run that is continued keeps its own. */
type EngineChoice = {
  readonly threads: number;
  readonly shielding: MaskMode | null;
  /** Where accelerators listen; none: they are started here. */
  readonly accelerator: readonly string[];
  readonly computing: Computing;
  /** What the audit log calls the run. */
  readonly run?: string;
};
export type OpenEngine = (checkpoint: Checkpoint, choice: EngineChoice) => Promise<RunEngine>;

/** An engine in this process. @throws Failure option-invalid for a shielded run. */
export const openPlainEngine: OpenEngine = async ({ weights }, { threads, shielding, computing }) => {
  if (shielding !== null)
    throw new Failure(
      'option-invalid',
      'This process has no accelerator for a shielded run. Run it, or go on with it, on the command line: cloister train, cloister simulate.',
    );
  const executor = createExecutor(computing, weightSource(weights), threads);
  return { executor, dispose: async () => await executor.dispose() };
};
