import { describe, expect, it } from 'vitest';

import { describeTrainingMode } from '../../../src-enclave/reports/describe-training-mode.ts';
import { labelSkew, proposeTogether } from '../../../src-enclave/ml/training/federated/recommend-mode.ts';

const builtIn = { steps: 200, adapterBytes: 300_000, megabitsPerSecond: 10 };
const alike = [
  [50, 50],
  [20, 20],
];
const different = [
  [451, 2],
  [61, 7],
  [3, 375],
  [85, 16],
];

describe('the choice of the training mode', () => {
  it('measures the label skew between hospitals', () => {
    expect(labelSkew(alike)).toBe(0);
    expect(labelSkew(different)).toBeGreaterThan(0.3);
    expect(
      labelSkew([
        [10, 0],
        [0, 10],
      ]),
    ).toBe(0.5);
    expect(labelSkew([[], []])).toBe(0);
  });

  it('is synchronous on an ordinary connection, whatever the labels, and says why', () => {
    const reasonFor = (labelCounts: number[][] | null): string =>
      describeTrainingMode(proposeTogether({ ...builtIn, labelCounts }), 10);
    for (const labelCounts of [alike, different, null])
      expect(proposeTogether({ ...builtIn, labelCounts }).together).toBe('steps');
    expect(reasonFor(different)).toContain('because their data differs');
    expect(reasonFor(null)).toContain('because their data may differ');
    expect(reasonFor(alike)).toContain('200 steps, up to 30.0 MB each way per hospital: 1 min 8 s at 10 Mbit/s');
  });

  it('announces no steps if only the linear stage runs', () => {
    const said = describeTrainingMode(proposeTogether({ ...builtIn, labelCounts: alike }), 10, true);
    expect(said).toBe('The hospitals fit the model jointly in the linear stage, and no fine-tuning follows.');
  });

  it('is training in rounds on a slow connection, with a higher speed threshold if the labels are alike', () => {
    const slow = { ...builtIn, megabitsPerSecond: 0.1 };
    expect(proposeTogether({ ...slow, labelCounts: alike })).toMatchObject({ together: 'rounds', reason: 'slow-line' });
    expect(proposeTogether({ ...slow, labelCounts: different }).together).toBe('steps');
    expect(proposeTogether({ ...slow, megabitsPerSecond: 0.001, labelCounts: different }).together).toBe('rounds');
  });
});
