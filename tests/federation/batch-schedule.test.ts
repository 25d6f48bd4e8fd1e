import { describe, expect, it } from 'vitest';

import {
  beginShares,
  nextTurn,
  weightOf,
  withPart,
  withRows,
  type Share,
} from '../../src-enclave/federation/coordinators/batch-schedule.ts';

/** What each hospital's gradients stood for over so many steps, and how often it took part. */
function course(rows: readonly number[], batch: number, steps: number) {
  const pace = { batch, leastRows: 4 };
  let shares: Share[] = [];
  for (const [index, own] of rows.entries())
    shares = withRows(shares, { participant: String(index).padStart(3, '0'), rows: own }, pace);
  shares = beginShares(shares, pace);
  const present = new Set(shares.map(({ participant }) => participant));
  const weights = rows.map(() => 0);
  const fewest = { together: Infinity, rows: Infinity };
  for (let step = 0; step < steps; step++) {
    const turn = nextTurn(shares, present, batch);
    fewest.together = Math.min(fewest.together, turn.asked.length);
    shares = turn.shares.map((share, index) => {
      if (!turn.asked.includes(share.participant)) return share;
      weights[index] = (weights[index] ?? 0) + weightOf(share);
      fewest.rows = Math.min(fewest.rows, share.batch);
      return withPart(share, { examples: share.batch, loss: 1 });
    });
  }
  return { weights, fewest, parts: shares.map(({ parts }) => parts) };
}

describe('the hospitals’ shares of a batch', () => {
  it.each([
    ['alike', [200, 200, 200, 200]],
    ['different', [43, 572, 140, 45]],
    ['one with nearly all', [950, 20, 15, 15]],
    ['many', Array.from({ length: 60 }, (_, index) => 10 + index)],
  ])('give all rows the same weight: %s', (_, rows) => {
    const steps = 600;
    const all = rows.reduce((sum, own) => sum + own, 0);
    const { weights, fewest } = course(rows, 16, steps);
    // Give or take a batch.
    for (const [index, own] of rows.entries())
      expect(Math.abs((weights[index] ?? 0) - (steps * 16 * own) / all)).toBeLessThanOrEqual(16);
    expect(fewest.together).toBeGreaterThanOrEqual(2);
    expect(fewest.rows).toBe(4);
  });

  it('let a hospital with few rows take part in some steps only', () => {
    const { parts } = course([43, 572, 140, 45], 16, 100);
    expect(parts[1]).toBeGreaterThan(90);
    expect(parts[0]).toBeLessThan(35);
  });
});
