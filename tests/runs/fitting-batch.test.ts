// The size of a batch that nobody chose follows the data.

import { describe, expect, it } from 'vitest';
import type { RunPlan } from '../../src-enclave/protocol/results/run-events.ts';
import { resolveRunOptions, simulateSchema } from '../../src-enclave/protocol/options/run-options.ts';
import { stepsOf, withFittingBatch } from '../../src-enclave/runs/plan/fitting-batch.ts';
import { planIn, simulateEvents } from '../support/run-events.ts';

const before = planIn(simulateEvents());

/** Hospitals with so many rows, three rounds of one epoch. */
function planOf(rows: readonly number[], change: object = {}): RunPlan {
  const hospitals = rows.map((examples, index) => ({ id: `h${index}`, examples, labelCounts: [examples, 0] }));
  const train = rows.reduce((sum, examples) => sum + examples, 0);
  return {
    ...before,
    data: { ...before.data, train },
    training: { ...before.training, epochs: 1, batchSize: 16 },
    federation: before.federation && { ...before.federation, hospitals, rounds: 3, ...change },
  };
}

function fitted(plan: RunPlan, choices: object = {}): readonly number[] {
  const around = { cores: 1, storeRoot: 'models', given: [] };
  const options = resolveRunOptions('simulate', simulateSchema.parse(choices), around);
  const fitting = withFittingBatch({ plan }, options);
  return [fitting.prepared.plan.training.batchSize, fitting.options.batch];
}

describe('a batch', () => {
  it('is smaller the fewer rows hospitals have', () => {
    expect(fitted(planOf([400, 400]))).toEqual([16, 16]);
    expect(fitted(planOf([200, 200]))).toEqual([8, 8]);
    expect(fitted(planOf([100, 100]))).toEqual([4, 4]);
    expect(fitted(planOf([3, 3]))).toEqual([4, 4]);
  });

  it('is judged by the hospitals that most rows are at', () => {
    expect(stepsOf(planOf([10, 560]))).toBeCloseTo((3 * (10 * 1 + 560 * 35)) / 570);
    expect(fitted(planOf([10, 560, 10, 10]))).toEqual([16, 16]);
  });

  it('is judged by all rows where the server trains on them', () => {
    expect(fitted(planOf([200, 200], { split: { cut: 3, format: 'fp16', noise: 0 } }))).toEqual([16, 16]);
  });

  it('is what a person chose, and what a run began with', () => {
    expect(fitted(planOf([50, 50]), { batch: 32 })).toEqual([16, 32]);
    expect(fitted(planOf([50, 50]), { resume: 'runs/one' })).toEqual([16, 16]);
  });
});
