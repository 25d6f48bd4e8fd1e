// How long and how gently a model is trained where nobody chose.

import { describe, expect, it } from 'vitest';
import { resolveRunOptions, trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import { trainingRecipe } from '../../../src-enclave/ml/training/scale-to-dataset.ts';

const data = { data: 'rows.csv', task: 'classification', text: 'text', label: 'label' };
const around = { cores: 1, storeRoot: 'models', given: [] };

function recipe(rows: number, choices: object = {}) {
  const options = resolveRunOptions('train', trainSchema.parse({ ...data, ...choices }), around);
  return trainingRecipe(options, { rows, task: options.task, open: options.open });
}
const stepsOf = (rows: number, { batch, epochs }: { batch: number; epochs: number }): number =>
  epochs * Math.ceil(rows / batch);

describe('the recipe', () => {
  it('uses the options unchanged if there are plenty of rows', () => {
    expect(recipe(5000)).toEqual({ batch: 16, epochs: 3, learningRate: 2e-3, headLearningRate: 5e-3 });
  });

  it('gives a small dataset smaller batches first, then more passes, and lowers the rates with the batch size', () => {
    const few = recipe(400);
    expect(few).toMatchObject({ batch: 8, epochs: 8 });
    expect(few.learningRate).toBeCloseTo(2e-3 * Math.SQRT1_2);
    expect(few.headLearningRate).toBeCloseTo(5e-3 * Math.SQRT1_2);
    expect(recipe(60)).toMatchObject({ batch: 4, epochs: 16, learningRate: 1e-3 });
  });

  it('takes enough steps from a hundred rows on, and not many more', () => {
    let most = 0;
    for (let rows = 100; rows < 4000; rows += 37) {
      const steps = stepsOf(rows, recipe(rows));
      expect(steps).toBeGreaterThanOrEqual(390);
      most = Math.max(most, steps);
    }
    expect(most).toBeLessThan(800);
  });

  it('keeps the values that the user chose', () => {
    expect(recipe(100, { batch: 16, epochs: 3 })).toEqual({
      batch: 16,
      epochs: 3,
      learningRate: 2e-3,
      headLearningRate: 5e-3,
    });
    expect(recipe(100, { learningRate: 1e-4 })).toMatchObject({ learningRate: 1e-4, headLearningRate: 5e-3 });
    expect(recipe(100, { batch: 4 })).toMatchObject({ batch: 4, learningRate: 2e-3 });
  });

  it('gives an entity model’s prefix or split twice the steps, unless its run began under an earlier policy', () => {
    const given = { batch: 8, epochs: 6, learningRate: 3e-3, headLearningRate: 5e-3 };
    const small = { task: 'spans', rows: 400, open: ['batch', 'epochs'], tuningPolicy: 6 } as const;
    const steps = (more: object): number => stepsOf(400, trainingRecipe(given, { ...small, ...more }));
    expect(steps({ adapter: 'lora' })).toBe(400);
    expect(steps({ adapter: 'prefix' })).toBe(800);
    expect(steps({ adapter: 'lora', isSplit: true })).toBe(800);
    expect(steps({ adapter: 'prefix', tuningPolicy: 5 })).toBe(400);
    expect(trainingRecipe(given, { ...small, adapter: 'prefix', rows: 5000 })).toEqual(given);
  });

  it('limits the epochs of text generation on few rows', () => {
    const answers = { data: 'rows.csv', task: 'generation', text: 'question', answer: 'answer' };
    expect(recipe(240, answers)).toMatchObject({ batch: 8, epochs: 3 });
    expect(recipe(90, answers)).toMatchObject({ batch: 4, epochs: 3 });
    expect(recipe(20, answers)).toMatchObject({ batch: 4, epochs: 8 });
  });
});
