// What a hospital's part of a step takes on this computer, in seconds: for the office of a study, which says how long it will take. The
// texts are made up; only their number and length count.

import { availableParallelism } from 'node:os';
import { usualThreads } from '../protocol/options/run-options.ts';
import { areIntegersTried } from '../engine/choose-arithmetic.ts';
import { createExecutor } from '../engine/choose-engine.ts';
import type { Executor } from '../engine/executor.ts';
import { weightSource } from '../model/weights/weight-source.ts';
import type { StudyTerms } from '../protocol/study/study.ts';
import { computingFor } from '../runs/compute/model-computing.ts';
import { defineModel, initialParameters, openNamedModel } from '../runs/run-model.ts';
import { ModelSession } from '../training/model-session.ts';
import { leastRows } from '../training/federated/stepping-plan.ts';
import { kindOf } from '../tasks/index.ts';

/** Of a text, where the terms let it be as long: most letters and sentences have fewer. */
const usualTokens = 64;

/** @throws Failure model-missing, engine-failed. */
export async function secondsPerStep({ model, recipe }: Pick<StudyTerms, 'model' | 'recipe'>, storeRoot: string) {
  const checkpoint = await openNamedModel(storeRoot, model.name);
  const threads = usualThreads(availableParallelism());
  let executor: Executor | undefined;
  try {
    // An office that never trained is not kept waiting for the trials: most computers take int16.
    const computing = (await areIntegersTried(storeRoot))
      ? await computingFor(checkpoint, { engine: 'auto', arithmetic: 'auto', storeRoot, threads })
      : ({ engine: 'onnx', arithmetic: 'int16' } as const);
    executor = createExecutor(computing, weightSource(checkpoint.weights), threads);
    const { task, labels, maxTokens, seed, keptLayers } = recipe;
    const definition = defineModel(checkpoint, recipe, { task, classes: labels.length, keptLayers });
    const length = Math.min(usualTokens, maxTokens);
    const ids = Array.from({ length }, (_, index) => index % 100);
    const text = { ids, typeIds: ids.map(() => 0), target: kindOf(task).anyTarget(length) };
    const texts = Array.from({ length: leastRows }, () => text);
    const session = new ModelSession(definition, executor);
    const initial = initialParameters(definition, seed, checkpoint);
    let since = 0;
    // The first time builds its program, and kernels are compiled again during the second.
    for (const step of [0, 1, 2]) {
      since = performance.now();
      await session.step(texts, leastRows, leastRows, initial, { seed, step });
    }
    return (performance.now() - since) / 1000;
  } finally {
    await executor?.dispose();
    checkpoint.close();
  }
}
