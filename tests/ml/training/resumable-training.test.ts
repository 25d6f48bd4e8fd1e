import { expect, it } from 'vitest';
import { journalPace } from '../../../src-enclave/ml/training/resumable-training.ts';

it.each([
  [0.5, [10, 20]],
  [3, [5, 9, 10, 14, 18, 20]],
  [12, Array.from({ length: 19 }, (_, step) => step + 2)],
])('journals at the expected steps when each step takes %f s', (seconds, wanted) => {
  let nowMs = 0;
  const isDue = journalPace(10, () => (nowMs += 1000 * seconds));
  expect(Array.from({ length: 20 }, (_, step) => step + 1).filter((step) => isDue(step))).toEqual(wanted);
});
