import { expect, it } from 'vitest';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { localOptions, numbersInSimulation, recipeInStudy } from '../../../src-enclave/federation/local/local-only.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { parseSimulateOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { planIn, simulateEvents } from '../../support/run-events.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { planTuning } from '../../../src-enclave/ml/training/linear/tuning-plan.ts';
import { changedPlan } from '../../support/federation/changed-terms.ts';

const text: EncodedText = { ids: new Int32Array(4), typeIds: new Int32Array(4), target: { kind: 'class', label: 0 } };

/** Returns the options that birch's local-only model is trained with. */
function optionsOf(terms: StudyTerms, rows: number, isHeadFirst = false) {
  const texts = Array.from({ length: rows }, () => text);
  const plan = planTuning({ mode: 'local-only' }, null);
  const inputs = { plan, train: texts, validation: [], start: new Float32Array() };
  return localOptions(recipeInStudy({ terms, hospital: 'birch' }, isHeadFirst), inputs);
}

it('trains for as many epochs as all rounds of the study', () => {
  const terms = sampleTerms({ rounds: 5 });
  const options = optionsOf({ ...terms, recipe: { ...terms.recipe, epochs: 2 } }, 64);
  expect(options).toMatchObject({ epochs: 10, batchSize: 16, stream: 1, schedule: { totalSteps: 40, warmupSteps: 0 } });
});

it('fits the recipe of a synchronous study to the rows of the hospital', () => {
  const steps = { leastRows: 4, passes: 3, fitted: ['batch', 'epochs', 'learningRate'] as const, rates: {} };
  const terms = sampleTerms({ steps: { ...steps, fitted: [...steps.fitted] } });
  const few = optionsOf(terms, 96);
  expect(few).toMatchObject({ epochs: 16, batchSize: 4 });
  expect(few.learningRate).toBeLessThan(terms.recipe.learningRate);
  expect(optionsOf(terms, 10_000)).toMatchObject({ epochs: 3, batchSize: 16 });
});

it('uses the defaults of train after a linear stage, whatever the study’s length', () => {
  const options = optionsOf(sampleTerms({ rounds: 9 }), 10_000, true);
  expect(options).toMatchObject({ epochs: 3, batchSize: 16, headLearningRate: 5e-3 });
});

it('a synchronous simulation without a linear stage trains 96 rows for 16 epochs', () => {
  const options = parseSimulateOptions({ together: 'steps' }, { cores: 1, storeRoot: 'store' });
  const { numbers } = numbersInSimulation(options, changedPlan(planIn(simulateEvents()), {}, { steps: {} }));
  expect(
    numbers(
      Array.from({ length: 96 }, () => text),
      planTuning({ mode: 'local-only' }, null),
    ).epochs,
  ).toBe(16);
});

it('lowers the learning rates of a simulation’s baselines by the same factor as the federation’s', () => {
  const options = parseSimulateOptions({ together: 'steps' }, { cores: 1, storeRoot: 'store' });
  const planWith = (rateFactor?: number) =>
    changedPlan(planIn(simulateEvents()), { tuningPolicy: 5, rateFactor }, { steps: {} });
  const numbersWith = (rateFactor?: number) =>
    numbersInSimulation(options, planWith(rateFactor)).numbers([text], planTuning({ mode: 'local-only' }, null));
  const usual = numbersWith();
  expect(numbersWith(0.25)).toEqual({
    ...usual,
    learningRate: usual.learningRate / 4,
    headLearningRate: usual.headLearningRate / 4,
  });
});
