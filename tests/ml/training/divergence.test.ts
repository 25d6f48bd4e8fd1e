import { expect, it } from 'vitest';
import {
  divergenceCheckOf,
  withLoss,
  type DivergenceCheck,
  type LossTrend,
} from '../../../src-enclave/ml/training/divergence.ts';

/** Returns the step at which a training with these mean losses, of 25 steps each, counts as diverged. */
function divergesAt(means: readonly number[], check: DivergenceCheck): number | null {
  let trend: LossTrend | undefined;
  for (const [at, loss] of means.flatMap((mean) => Array.from({ length: 25 }, () => mean)).entries()) {
    const next = withLoss(trend, loss, check);
    if (typeof next === 'string') return at + 1;
    trend = next;
  }
  return null;
}

it.each([
  ['learns slowly', [1.33, 0.7, 0.51, 0.55, 0.39, 0.39, 0.32, 0.3, 0.2, 0.24], null],
  ['has a small loss that varies', [2.8, 0.5, 0.2, 0.01, 0.05, 0.004, 0.06], null],
  ['continues from an adapter', [0.31, 0.3, 0.32, 0.29, 0.31, 0.3, 0.3], null],
  ['falls back to the share of each tag', [0.7, 0.2, 0.1, 0.08, 0.4], 125],
  ['never leaves the share of each tag', [1.61, 1.31, 1.25, 1.35, 1.26, 1.35, 1.3], 150],
])('judges an entity model that %s', (_, means, step) => {
  expect(divergesAt(means, 'rise-or-plateau')).toBe(step);
});

it('lets the loss of a generative model fall slowly, but not rise', () => {
  expect(divergesAt([3.1, 2.4, 2.35, 2.4, 2.3, 2.32], 'rise')).toBeNull();
  expect(divergesAt([3.1, 2.4, 6.5], 'rise')).toBe(75);
});

it('checks neither under differential privacy nor in work that began with an earlier policy', () => {
  const recipe = { task: 'spans', adapter: 'lora', tuningPolicy: 6 } as const;
  expect(divergenceCheckOf(recipe)).toBe('rise-or-plateau');
  expect(divergenceCheckOf({ ...recipe, adapter: 'head' })).toBe('rise');
  expect(divergenceCheckOf({ ...recipe, task: 'chat' })).toBe('rise');
  expect(divergenceCheckOf({ ...recipe, privacy: { epsilon: 3 } })).toBeUndefined();
  expect(divergenceCheckOf({ ...recipe, tuningPolicy: 5 })).toBeUndefined();
});
