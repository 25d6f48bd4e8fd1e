// What a model that writes learned is measured beside the model that training began with, on the same rows.

import { expect, it } from 'vitest';
import { withUntrainedPerplexity } from '../../../src-enclave/workflows/runs/evaluation/perplexity-comparison.ts';

const [initial, parameters] = [Float32Array.of(0), Float32Array.of(1)];
const asked: number[] = [];
/** Half the perplexity where it was trained. */
const evaluate = async (values: Float32Array, limit: number) => {
  asked.push(limit);
  return { metrics: { examples: limit, loss: 2, perplexity: values === parameters ? 6 : 12 } };
};

it('measures the trained and untrained model on as many rows, and reuses the trained result if it can', async () => {
  const whole = { examples: 40, loss: 2, perplexity: 7 };
  const few = await withUntrainedPerplexity(whole, { parameters, initial, evaluate });
  expect(few).toEqual({ ...whole, besideUntrained: { trained: 7, untrained: 12 } });
  expect(asked).toHaveLength(1);
  const many = await withUntrainedPerplexity(
    { ...whole, examples: 4000 },
    { parameters, initial: async () => initial, evaluate },
  );
  expect(many.besideUntrained).toEqual({ trained: 6, untrained: 12 });
  expect(Math.max(...asked)).toBeLessThanOrEqual(100);
});

it('leaves classification metrics unchanged', async () => {
  const labels = { examples: 40, loss: 0.5, accuracy: 0.8 };
  expect(await withUntrainedPerplexity(labels, { parameters, initial, evaluate })).toBe(labels);
});
