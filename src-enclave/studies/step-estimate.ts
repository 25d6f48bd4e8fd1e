// Measures the seconds that one hospital's share of a step takes on this computer, so that the study office can estimate a study's
// duration. The texts are synthetic, because only their number and length matter.

import { availableParallelism } from 'node:os';
import { usualThreads } from '../protocol/options/run-options.ts';
import { areIntegersTried } from '../engine/choose-arithmetic.ts';
import { createExecutor } from '../engine/choose-engine.ts';
import { weightSource } from '../model/weights/weight-source.ts';
import type { StudyTerms } from '../protocol/study/study.ts';
import { computingFor } from '../runs/compute/model-computing.ts';
import { defineModel, initialParameters, openNamedModel } from '../runs/run-model.ts';
import { minRowsPerHospital } from '../training/federated/stepping-plan.ts';
import { kindOf } from '../tasks/index.ts';
import { withSession } from '../local/open-model.ts';
import { madeUpTexts, timeStep } from '../local/time-step.ts';
import { sumOf } from '../base/sums.ts';

/** The assumed number of tokens per text, unless the terms set a lower limit. */
const assumedTokens = 64;

/** @throws Failure model-missing, engine-failed. */
export async function secondsPerStep({ model, recipe }: Pick<StudyTerms, 'model' | 'recipe'>, storeRoot: string) {
  const checkpoint = await openNamedModel(storeRoot, model.name);
  const threads = usualThreads(availableParallelism());
  try {
    // If this computer has not yet run the arithmetic self-tests, skip them to avoid the wait and assume int16, which most computers use.
    const computing = (await areIntegersTried(storeRoot))
      ? await computingFor(checkpoint, { engine: 'auto', arithmetic: 'auto', storeRoot, threads })
      : ({ engine: 'onnx', arithmetic: 'int16' } as const);
    const { task, labels, maxTokens, seed, keptLayers } = recipe;
    const definition = defineModel(checkpoint, recipe, { task, classes: labels.length, keptLayers });
    const length = Math.min(assumedTokens, maxTokens);
    const texts = madeUpTexts(minRowsPerHospital, length, kindOf(task).anyTarget(length));
    const initial = initialParameters(definition, seed, checkpoint);
    const executor = createExecutor(computing, weightSource(checkpoint.weights), threads);
    const seconds = await withSession(definition, executor, (session) =>
      timeStep(() => session.step(texts, minRowsPerHospital, minRowsPerHospital, initial, { seed, step: 0 }), {
        warmUps: 2,
        timed: 1,
      }),
    );
    return sumOf(seconds);
  } finally {
    checkpoint.close();
  }
}
