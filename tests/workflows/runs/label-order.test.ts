// PEFT's adapters name no labels: an accuracy that only the order of the labels made is never told.

import { expect, it } from 'vitest';
import { expectLikeliestOrder } from '../../../src-enclave/workflows/runs/evaluation/label-order.ts';

/** Six of eight rows are right when the first row of the classifier stands for the second label. */
const counts = [
  [1, 5],
  [1, 1],
];

it('refuses a label order with a lower accuracy, and names the better one', () => {
  expect(() => expectLikeliestOrder({ labels: ['a', 'b'], counts })).toThrow(
    /25\.0% of the rows with the order a, b, but 75\.0% with the order b, a.*--labels/,
  );
  const turned = counts.map((row) => row.toReversed());
  expect(() => expectLikeliestOrder({ labels: ['a', 'b'], counts: turned })).not.toThrow();
});

it('finds the order of three labels', () => {
  const labels = ['a', 'b', 'c'];
  const cycle = [
    [0, 9, 0],
    [0, 0, 9],
    [9, 0, 0],
  ];
  expect(() => expectLikeliestOrder({ labels, counts: cycle })).toThrow(/100\.0% with the order c, a, b/);
});
