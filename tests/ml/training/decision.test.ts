import { describe, expect, it } from 'vitest';
import {
  decisionSchema,
  findingLabel,
  pointAtSensitivity,
} from '../../../src-enclave/common/schemas/results/decision.ts';
import { softmax } from '../../../src-enclave/common/base/softmax.ts';
import { decide, fitDecision } from '../../../src-enclave/ml/tasks/single-label/decision.ts';
import { scoredRows } from '../../support/scored-rows.ts';

const labels = ['no', 'yes'];

describe('decide', () => {
  it('returns the softmax and the most likely label if no decision rule was fitted', () => {
    expect(decide([0, 2, 1], null)).toEqual({ probabilities: softmax([0, 2, 1]), label: 1 });
  });
});

describe('findingLabel', () => {
  it('is the rare label, or else the affirmative one', () => {
    expect(findingLabel(['delirium', 'none'], [10, 90])).toBe(0);
    expect(findingLabel(['no', 'yes'], [5, 95])).toBe(0);
    expect(findingLabel(['no', 'yes'], [35, 65])).toBe(1);
    expect(findingLabel(['Ja', 'Nein'], [52, 48])).toBe(0);
    expect(findingLabel(['a', 'b'], [48, 52])).toBe(1);
  });
});

describe('fitDecision', () => {
  it.each([1, 2, 3])(
    'offers no higher threshold for 95 in 100 sensitivity if that avoids no false positive (seed %i)',
    (seed) => {
      const { logits, truth } = scoredRows({ cases: 40, others: 200, apart: 12, seed });
      const { points = [], fitted = 0 } = fitDecision(logits, truth, labels)?.finding ?? {};
      expect(pointAtSensitivity(points, 40, 95)).toMatchObject({ found: 40, falseAlarms: 0 });
      expect(pointAtSensitivity(points, 40, 95)?.threshold).toBeLessThanOrEqual(fitted);
    },
  );

  it('recovers the true log-odds of a rare finding from logits that are shifted and too large', () => {
    // Unit normals 2 apart, one row in ten a case: the log-odds are 2x - 2 + ln(1/9).
    const { logits, truth } = scoredRows({ cases: 400, others: 3600, apart: 2, seed: 1, logit: (x) => 5 * x - 30 });
    const decision = decisionSchema.parse(fitDecision(logits, truth, labels));
    for (const x of [0, 1, 2, 3])
      expect(decide([0, 5 * x - 30], decision).probabilities[1]).toBeCloseTo(1 / (1 + 9 * Math.exp(2 - 2 * x)), 1);
  });

  it('finds cases that the likeliest label misses, nearly as well as the best threshold, with 12 cases to fit on', () => {
    const rows = { apart: 2.5, logit: (x: number) => x - 8 };
    const test = scoredRows({ ...rows, cases: 200, others: 3800, seed: 99 });
    const f1s = Array.from({ length: 10 }, (_, seed) => {
      const { logits, truth } = scoredRows({ ...rows, cases: 12, others: 228, seed });
      const decision = fitDecision(logits, truth, labels);
      const alarms = test.truth.filter((_label, row) => decide(test.logits[row] ?? [], decision).label === 1);
      return (2 * alarms.filter((label) => label === 1).length) / (alarms.length + 200);
    });
    // The best threshold of all has 0.66.
    expect(f1s.reduce((sum, f1) => sum + f1) / f1s.length).toBeGreaterThan(0.6);
  });

  it('puts the threshold near the middle of a gap between the classes, without becoming overconfident', () => {
    const truth = Array.from({ length: 40 }, (_, row) => Number(row < 4));
    const decision = fitDecision(
      truth.map((label) => [0, label === 1 ? -2 : -10]),
      truth,
      labels,
    );
    expect([-7, -5].map((logit) => decide([0, logit], decision).label)).toEqual([0, 1]);
    expect(decide([0, -2], decision).probabilities[1]).toBeCloseTo(5 / 6, 1);
  });

  it('leaves the predictions unchanged if the labels are balanced or there are more than two', () => {
    const { logits, truth } = scoredRows({ cases: 100, others: 100, apart: 1, seed: 3, logit: (x) => 9 * x - 2 });
    for (const [rows, names] of [
      [logits, labels],
      [logits.map((row) => [...row, -9]), [...labels, 'other']],
    ] as const) {
      const decision = fitDecision(rows, truth, names);
      expect(decision?.scale).toBeLessThan(0.3);
      expect(rows.map((row) => decide(row, decision).label)).toEqual(rows.map((row) => decide(row, null).label));
    }
  });

  it('stores thresholds whose true and false positive counts match the held-out rows', () => {
    const { logits, truth } = scoredRows({ cases: 250, others: 750, apart: 1, seed: 4, logit: Math.round });
    const decision = decisionSchema.parse(fitDecision(logits, truth, labels));
    expect(decision.finding?.points.at(-1)?.found).toBe(250);
    for (const { threshold, found, falseAlarms } of decision.finding?.points ?? []) {
      const alarms = truth.filter((_, row) => (decide(logits[row] ?? [], decision).probabilities[1] ?? 0) >= threshold);
      expect([alarms.filter(Boolean).length, alarms.length]).toEqual([found, found + falseAlarms]);
    }
  });

  it('fits nothing on one positive, and predicts the negative label if all rows have the same logits', () => {
    const one = scoredRows({ cases: 1, others: 50, apart: 3, seed: 5 });
    expect(fitDecision(one.logits, one.truth, labels)).toBeNull();
    const alike = scoredRows({ cases: 5, others: 50, apart: 0, seed: 5, logit: () => 3 });
    expect(decide([0, 3], fitDecision(alike.logits, alike.truth, labels)).label).toBe(0);
  });
});
