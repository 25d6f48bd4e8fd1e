import { expect, it } from 'vitest';
import { batchInStudy } from '../../../src-enclave/ml/training/batching/fitting-batch.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const terms = sampleTerms();
const recipe = { ...terms.recipe, epochs: 1, batch: 16 };

it('a hospital uses smaller batches the fewer rows it has, if the study’s terms allow it', () => {
  const open = { rounds: 3, recipe: { ...recipe, hasSmallerBatches: true as const } };
  expect([400, 200, 100, 3].map((rows) => batchInStudy(open, rows))).toEqual([16, 8, 4, 4]);
  expect(batchInStudy({ ...open, rounds: 30 }, 100)).toBe(16);
  expect(batchInStudy({ ...open, recipe: { ...open.recipe, batch: 3 } }, 10)).toBe(3);
  expect(batchInStudy({ rounds: 3, recipe }, 3)).toBe(16);
});
