import { expect, it } from 'vitest';
import { planTuning, type TuningSettings } from '../../../src-enclave/ml/training/linear/tuning-plan.ts';

const modes = ['train', 'local-only', 'synchronous', 'rounds', 'split'] as const;
const sentences = { counts: { rows: 300, windows: 300 } };
const letters = { counts: { rows: 300, windows: 9000 } };

const plansFor = (settings: Partial<TuningSettings>, facts: Parameters<typeof planTuning>[1] = sentences) =>
  modes.map((mode) => planTuning({ mode, restarts: 2, ...settings }, facts));

it('gives each mode its safeguards', () => {
  const plans = plansFor({});
  expect(plans.map((plan) => plan.maxRestarts)).toEqual([2, 2, 2, 0, 2]);
  expect(plans.every((plan) => plan.keepsBest)).toBe(true);
  expect(plans.map((plan) => plan.skipsIfSolved)).toEqual([true, true, false, false, false]);
  expect(plans.map((plan) => plan.adaptsLength)).toEqual([false, false, true, false, false]);
});

it('lowers the learning rate for a random head in every mode', () => {
  const settings = { tuningFactor: 6, maxServerRate: 2 };
  for (const plan of plansFor(settings)) expect(plan).toMatchObject({ rateDivisor: 1, maxServerRate: 2 });
  for (const plan of plansFor(settings, { ...sentences, hasRandomHead: true }))
    expect(plan).toMatchObject({ rateDivisor: 6, maxServerRate: 1 });
});

it('neither restarts nor selects a checkpoint under differential privacy', () => {
  const plans = plansFor({ restarts: null }, null);
  expect(plans.map((plan) => plan.maxRestarts)).toEqual([0, 0, 0, 0, 0]);
  expect(plans[0]?.keepsBest).toBe(false);
});

it('adapts the epochs over long texts to the trained layers, unless the user has set them', () => {
  const epochsWith = (settings: Partial<TuningSettings>) =>
    planTuning({ mode: 'split', ...settings }, letters).maxEpochs;
  expect([1, 2, 6].map((layerSaving) => epochsWith({ layerSaving }))).toEqual([2, 4, 6]);
  expect(epochsWith({ hasFixedEpochs: true })).toBeUndefined();
});
