import { expect, it } from 'vitest';
import { localOnlyOptions } from '../../../src-enclave/programs/hospital/local-only-comparison.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

it('trains alone for as long as in the rounds of the study', () => {
  const terms = sampleTerms({ rounds: 5 });
  const { recipe } = terms;
  const options = localOnlyOptions({ terms: { ...terms, recipe: { ...recipe, epochs: 2 } }, hospital: 'birch' }, 64);
  expect(options).toMatchObject({ epochs: 10, batchSize: 16, stream: 1, schedule: { totalSteps: 40, warmupSteps: 0 } });
});

it('fits itself to the rows of the hospital where the steps of all had fitted themselves', () => {
  const steps = { leastRows: 4, passes: 3, fitted: ['batch', 'epochs', 'learningRate'] as const, rates: {} };
  const terms = sampleTerms({ steps: { ...steps, fitted: [...steps.fitted] } });
  const few = localOnlyOptions({ terms, hospital: 'ash' }, 96);
  expect(few).toMatchObject({ epochs: 16, batchSize: 4 });
  expect(few.learningRate).toBeLessThan(terms.recipe.learningRate);
  expect(localOnlyOptions({ terms, hospital: 'ash' }, 10_000)).toMatchObject({ epochs: 3, batchSize: 16 });
});
