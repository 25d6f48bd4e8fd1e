// Opens a model for one piece of work, and releases its engine afterwards, also if the work fails.

import type { Executor } from '../../ml/engine/executor.ts';
import { OnnxExecutor } from '../../ml/engine/onnx/onnx-executor.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../ml/model/model-definition.ts';
import { weightSource } from '../../ml/model/weights/weight-source.ts';
import { ModelSession } from '../../ml/training/model-session.ts';

type Work<Result> = (session: ModelSession) => Promise<Result>;

/** Takes ownership of the executor. The checkpoint behind it stays open. */
export async function withSession<Result>(
  definition: ModelDefinition,
  executor: Executor,
  work: Work<Result>,
): Promise<Result> {
  try {
    return await work(new ModelSession(definition, executor));
  } finally {
    await executor.dispose();
  }
}

/** Computes in float32 on one thread, so that the values do not depend on the engine or the threads that a run has chosen. */
export async function withPlainSession<Result>(
  checkpoint: Checkpoint,
  definition: ModelDefinition,
  work: Work<Result>,
): Promise<Result> {
  return await withSession(definition, new OnnxExecutor(weightSource(checkpoint.weights), { threads: 1 }), work);
}
