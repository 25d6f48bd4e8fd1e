import { expect, it } from 'vitest';
import { currentTuningPolicy } from '../../../src-enclave/common/options/tuning-policy.ts';
import { planTuning, type TuningSettings } from '../../../src-enclave/ml/training/linear/tuning-plan.ts';

const modes = ['train', 'local-only', 'synchronous', 'rounds', 'split'] as const;
const sentences = { counts: { rows: 300, windows: 300 } };
const letters = { counts: { rows: 300, windows: 9000 } };
const current = { revision: 2, tuningPolicy: currentTuningPolicy } as const;

const plansFor = (settings: Partial<TuningSettings>, facts: Parameters<typeof planTuning>[1] = sentences) =>
  modes.map((mode) => planTuning({ mode, restarts: 2, ...settings }, facts));

it.each([
  ['a new run', current, [2, 2, 2, 0, 2], [true, true, true, true, true]],
  ['a run of release 0.3.0', { revision: 2 }, [2, 0, 2, 0, 0], [true, false, true, true, false]],
] as const)('gives each mode its safeguards in %s', (_, policy, restarts, keepsBest) => {
  const plans = plansFor(policy);
  expect(plans.map((plan) => plan.maxRestarts)).toEqual(restarts);
  expect(plans.map((plan) => plan.keepsBest)).toEqual(keepsBest);
  expect(plans.map((plan) => plan.skipsIfSolved)).toEqual([true, true, false, false, false]);
  expect(plans.map((plan) => plan.adaptsLength)).toEqual([false, false, true, false, false]);
});

it('lowers the learning rate for a random head in every mode', () => {
  const settings = { ...current, tuningFactor: 6, maxServerRate: 2 };
  for (const plan of plansFor(settings)) expect(plan).toMatchObject({ rateDivisor: 1, maxServerRate: 2 });
  for (const plan of plansFor(settings, { ...sentences, hasRandomHead: true }))
    expect(plan).toMatchObject({ rateDivisor: 6, maxServerRate: 1 });
});

it('neither restarts nor selects a checkpoint under differential privacy', () => {
  const plans = plansFor({ ...current, restarts: null }, null);
  expect(plans.map((plan) => plan.maxRestarts)).toEqual([0, 0, 0, 0, 0]);
  expect(plans[0]?.keepsBest).toBe(false);
});

it('adapts the epochs over long texts to the trained layers, unless the user has set them', () => {
  const epochsWith = (settings: Partial<TuningSettings>) =>
    planTuning({ ...current, mode: 'split', ...settings }, letters).maxEpochs;
  expect([1, 2, 6].map((layerSaving) => epochsWith({ layerSaving }))).toEqual([2, 4, 6]);
  expect(epochsWith({ hasFixedEpochs: true })).toBeUndefined();
});

it('gives letters the same epochs with and without secure aggregation', () => {
  expect(planTuning({ ...current, mode: 'synchronous', usesSecureAggregation: true }, letters).maxEpochs).toBe(2);
});
