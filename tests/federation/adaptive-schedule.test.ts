// How long hospitals train together, and how fast, from their losses alone.

import { describe, expect, it } from 'vitest';
import type { Stepping } from '../../src-enclave/federation/coordinators/coordinator-snapshot.ts';
import {
  restartedStepping,
  hasCollapsed,
  initialStepping,
  rateOfStep,
  stepsOfNext,
  withStep,
} from '../../src-enclave/federation/coordinators/adaptive-schedule.ts';

const share = (participant: string, labels?: number[]) => ({
  participant,
  rows: 100,
  ...(labels ? { labels } : {}),
  batch: 4,
  parts: 0,
  due: 0,
  examples: 0,
  lossSum: 0,
  meanSquare: null,
  isAway: false,
});
/** Hospitals that have one answer each: together half of each, a loss of ln 2 for who knows no more. */
const begun: Stepping = {
  ...initialStepping,
  planned: 133,
  steps: 133,
  shares: [share('a', [100, 0]), share('b', [0, 100])],
};
/** Gradients are shorter after the first look. */
const after = (losses: readonly number[], from = begun): Stepping =>
  losses.reduce((stepping, loss, index) => ({ ...stepping, ...withStep(stepping, loss, index < 50 ? 1 : 0.4) }), from);
const looks = (...means: readonly number[]): Stepping => after(means.flatMap((mean) => Array<number>(50).fill(mean)));

describe('the next round', () => {
  const next = (stepping: Stepping, round = 3, isOpen = true) => stepsOfNext(stepping, { round, rounds: 3, isOpen });

  it('has the planned length if the loss falls normally', () => {
    expect(next(looks(0.6, 0.4, 0.3, 0.25, 0.2))).toBe(133);
    expect(next(begun)).toBe(133);
  });
  it('is shorter if the loss is already low, and longer if it is the last and the loss is high but still falling', () => {
    expect(next(looks(0.3, 0.1, 0.05))).toBe(50);
    expect(next(looks(0.3, 0.05, 0.01))).toBe(10);
    expect(next(looks(0.69, 0.68, 0.6, 0.55, 0.5))).toBe(266);
    expect(next(looks(0.69, 0.65, 0.5), 2)).toBe(133);
    expect(next(looks(0.69, 0.68, 0.68, 0.68, 0.67))).toBe(133);
  });
  it('has the planned length if the user fixed the length, or a hospital does not report its label counts', () => {
    expect(next(looks(0.3, 0.05, 0.01), 3, false)).toBe(133);
    expect(next({ ...looks(0.3, 0.05, 0.01), shares: [share('a', [100, 0]), share('b')] })).toBe(133);
  });
});

describe('the learning rates', () => {
  const rates = (stepping: Stepping, round: number, skipped = 0): number[] =>
    Array.from({ length: stepping.steps - skipped }, (_, index) =>
      rateOfStep({ ...stepping, step: skipped + index + 1 }, { round, rounds: 3, warmupFraction: 0.06 }),
    );

  it('start at 0 and decay to nearly 0, whatever the length of the last round', () => {
    expect(rates(begun, 1)[0]).toBe(0);
    for (const steps of [50, 133, 266]) {
      const last = rates({ ...begun, steps }, 3);
      expect(last[0]).toBeCloseTo(133 / (399 - 24), 5);
      expect(last.at(-1)).toBeLessThan(0.01);
      expect(last.every((rate, index) => index === 0 || rate < (last[index - 1] ?? 0))).toBe(true);
    }
  });

  it('repeat the schedule from the warm-up, at a third of their values, after a restart', () => {
    const stuck = { ...looks(0.69, 0.69), step: 100 };
    expect(hasCollapsed(stuck)).toBe(true);
    expect(hasCollapsed(looks(0.69, 0.5))).toBe(false);
    const again = { ...stuck, ...restartedStepping(stuck) };
    expect(again.steps).toBe(233);
    const [first, second] = [rates(begun, 1), rates(again, 1, 100)];
    expect(second).toHaveLength(133);
    for (const [index, rate] of second.entries()) expect(rate).toBeCloseTo((first[index] ?? 0) / 3, 10);
  });
});
