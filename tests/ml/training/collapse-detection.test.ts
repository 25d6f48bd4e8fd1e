// Whether a training learns anything, and which of its states is kept.

import { describe, expect, it } from 'vitest';
import {
  countLabels,
  isStuck,
  labelEntropy,
  priorOnlyStats,
  noNorms,
  withNorm,
} from '../../../src-enclave/ml/training/collapse-detection.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';

const labelled = (labels: readonly number[]) => labels.map((label) => ({ target: classTarget(label) }));

describe('the loss of predicting only the label prior', () => {
  it('is the entropy of the labels, and unknown for unlabelled texts', () => {
    expect(labelEntropy(countLabels(labelled([0, 1, 0, 1]), 3))).toBeCloseTo(Math.LN2);
    expect(labelEntropy(countLabels(labelled([0, 0, 0, 1]), 2))).toBeCloseTo(0.5623, 4);
    expect(labelEntropy(countLabels(labelled([-1, -1]), 0))).toBeNull();
  });
});

describe('a training run', () => {
  /** Of a hundred steps, whose gradients have these lengths. */
  const norms = (first: number, later: number) =>
    Array.from({ length: 100 }, (_, index) => index + 1).reduce(
      (sums, step) => withNorm(sums, step <= 20 ? first : later, step),
      noNorms,
    );
  const collapsed = norms(0.85, 0.35);
  const alike = priorOnlyStats([50, 50], 8);

  it('is stuck if its recent loss is no better than the label prior’s and its gradients have shrunk', () => {
    const stuck = (loss: number) => isStuck(loss, collapsed, 100, alike);
    expect([0.72, 0.69, 0.67, 0.4].map(stuck)).toEqual([true, true, false, false]);
  });

  it('is not stuck while its gradients are as large as at first, unless its loss is far above the prior’s', () => {
    expect(isStuck(0.7, norms(1.36, 1.3), 100, alike)).toBe(false);
    // Unless it knows less than nothing.
    expect(isStuck(0.9, norms(1.36, 1.3), 100, alike)).toBe(true);
  });

  it('is not stuck merely because it first learned that a label is rare', () => {
    const rare = priorOnlyStats([92, 8], 8);
    expect(rare?.length).toBeCloseTo(0.21, 2);
    expect(isStuck(0.28, norms(1, 0.2), 100, rare)).toBe(false);
    expect(isStuck(0.28, norms(1, 0.1), 100, rare)).toBe(true);
    expect(isStuck(0.35, norms(1, 0.2), 100, rare)).toBe(false);
  });

  it('is not judged during warm-up or without labels', () => {
    expect(isStuck(0.72, collapsed, 50, alike)).toBe(false);
    expect(isStuck(10, collapsed, 100, null)).toBe(false);
  });
});
