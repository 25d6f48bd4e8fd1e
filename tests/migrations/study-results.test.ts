import { expect, it } from 'vitest';
import { casesIn } from '../../src-enclave/common/schemas/results/case-figures.ts';
import { migrateHospitalResults, wasDecodedByHospital } from '../../src-enclave/migrations/study-results.ts';
import { officeSource } from '../support/screens/paper-samples.ts';
import { finishedStudy } from '../support/screens/study-views.ts';

it('restates a hospital’s counts and local-only result for the positive label of its own test', () => {
  const counts = [
    [10, 2],
    [6, 42],
  ];
  const metricsFor = (positive: number) => ({
    examples: 60,
    loss: 1,
    finding: casesIn({ labels: ['no', 'yes'], counts }, positive),
  });
  const [test, alone] = [metricsFor(0), metricsFor(1)];
  const stored = { test, compared: { together: test, alone }, counts: officeSource().view.counts ?? [] };
  expect(stored.counts[1]?.pooled?.model.finding?.label).toBe('yes');
  const progress = migrateHospitalResults({ ...finishedStudy().progress, ...stored });
  expect(progress.compared?.alone.finding).toMatchObject({ label: 'no', cases: 12, found: 10, falseAlarms: 6 });
  expect(progress.counts[1]?.pooled?.model.finding?.label).toBe('no');
});

it('says that hospitals chose the decoding only if there was a choice that the terms of release 0.5.0 left open', () => {
  const copy = { exactMatch: 0, rouge1: 0.2, rouge2: 0.1, rougeL: 0.2 };
  const [model, counted] = [{ task: 'generation' } as const, [{ examples: 60, trivialResponses: { copy } }]];
  expect(wasDecodedByHospital(model, counted)).toBe(true);
  expect(wasDecodedByHospital(model, [{ examples: 60 }])).toBe(false);
  expect(wasDecodedByHospital({ ...model, decoding: 'plain' }, counted)).toBe(false);
  expect(wasDecodedByHospital({ ...model, split: { keepsModel: true } }, counted)).toBe(false);
});
