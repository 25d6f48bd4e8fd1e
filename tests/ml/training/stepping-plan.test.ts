import { expect, it } from 'vitest';

import { steppingPlan } from '../../../src-enclave/ml/training/federated/stepping-plan.ts';

const usual = { task: 'classification', rounds: 3, passes: 3, batch: 16 } as const;
const all = ['batch', 'epochs', 'learningRate', 'headLearningRate'] as const;

it('follows the recipe for the rows of all hospitals, with at least two hospitals in a step', () => {
  const { lengthFor } = steppingPlan({ ...usual, open: all });
  expect(lengthFor(10_000)).toEqual({ batch: 16, passes: 3, steps: 625, rateShare: 1 });
  const few = lengthFor(40);
  expect(few).toMatchObject({ batch: 8, passes: 16 });
  expect(few.rateShare).toBeCloseTo(Math.SQRT1_2);
});

it('keeps the values that the user chose', () => {
  expect(steppingPlan({ ...usual, open: [] }).lengthFor(100)).toEqual({ batch: 16, passes: 3, steps: 7, rateShare: 1 });
});

it('adds passes for text generation on few rows, since a batch of two hospitals cannot be smaller', () => {
  const answers = steppingPlan({ task: 'generation', rounds: 3, passes: 3, batch: 8, open: all });
  expect(answers.lengthFor(64)).toEqual({ batch: 8, passes: 4, steps: 11, rateShare: 1 });
});
