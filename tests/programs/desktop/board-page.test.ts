// The page for colleagues and the ethics board of a study says what left, who could read it, and how much the rows were used.

import { expect, it } from 'vitest';
import { pageOfStudy } from '../../../src-enclave/programs/desktop/models/colleagues-pages.ts';
import { noBytes, type HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { noisyStudy } from '../../support/screens/study-views.ts';
import { officeSource } from '../../support/screens/paper-samples.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';

const steps = { leastRows: 4, passes: 3, fitted: [], rates: {} };
const flower = { app: 'f'.repeat(64) };

function page(change: TermsChange, told: readonly HospitalEvent[] = [], language: 'en' | 'de' = 'en'): string {
  const terms = sampleTerms(change);
  const agreement = {
    atMs: 0,
    registered: null,
    fileName: 'letters.csv',
    trainRows: 96,
    testRows: 12,
    padBook: null,
    accelerator: null,
    epsilon: null,
    isPaused: false,
  };
  const egress = [
    {
      study: terms.id,
      sent: noBytes,
      enclaveTotal: 3e7,
      relayTotal: 3e7,
      received: 0,
      firstAt: '',
      lastAt: '',
      mismatches: 0,
    },
  ];
  const events = told.map((event) => ({ event, atMs: 0 }));
  const source = { study: { ...noisyStudy(), terms, agreement }, run: 'study', events, egress, certificates: [] };
  return pageOfStudy(source, { title: 'Wards', language }, 0);
}

it('says whether gradients or adapters were sent, and who could read them', () => {
  expect(page({ steps })).toMatch(/a gradient .* of 4 or more of your rows.* All of this can be read by the server\./i);
  expect(page({ steps }, [], 'de')).toContain('aus 4 oder mehr Ihrer Zeilen');
  expect(page({})).toContain('the adapter that you trained');
  expect(page({})).not.toContain('validation set');
  expect(page({ flower })).toMatch(
    /for a Flower server[^]*loss and accuracy on it\. All of this can be read by the server\./,
  );
});

it('says that differential privacy protects rows if its unit is the row', () => {
  const recipe = { ...sampleTerms().recipe, privacy: { epsilon: 3, delta: 1e-5 } };
  expect(page({ recipe })).toContain('whether a given row was in the data');
});

it('gives no count of training rows beside ε, and no ε for a model that builds on an earlier adapter', () => {
  const recipe = { ...sampleTerms().recipe, privacy: { epsilon: 3, delta: 1e-5 } };
  expect(page({})).toContain('96 rows');
  expect(page({ recipe })).not.toContain('96 rows');
  expect(page({ recipe })).toContain('Differential privacy covers the model, but not the test results');
  expect(page({ recipe }, [], 'de')).not.toContain('96 Zeilen');
  expect(page({ recipe: { ...recipe, from: 'first (0123456789ab)' } })).not.toMatch(/ε \d/);
});

it('counts the rounds and epochs of a hospital whose last update in each round was late', () => {
  const numbers = { loss: 1, learningRate: 1, gradientNorm: 1, tokens: 1, seconds: 0 };
  const answer = (round: number, step: number): HospitalEvent => ({
    kind: 'step',
    round,
    step,
    steps: 9,
    passes: 0.5,
    ...numbers,
  });
  const late = (round: number): HospitalEvent => ({ kind: 'warning', code: 'late', message: '', round });
  // Step 2 is asked again; the last answer of round 1, and the only one of round 2, come too late.
  const told = [answer(1, 1), answer(1, 2), answer(1, 2), answer(1, 3), late(1), answer(2, 1), late(2)];
  expect(page({ steps }, told)).toContain('Rounds that used this hospital’s data: 1; epochs: 2.');
});

it('gives the pooled result first, and calls the hospital’s own result local', () => {
  const counts = (officeSource({ results: 'pooled' }).view.counts ?? []).map((count): HospitalEvent => ({
    kind: 'count',
    count,
  }));
  const metrics = { examples: 10, loss: 1, accuracy: 0.6 };
  const own: HospitalEvent = { kind: 'evaluation', round: 1, isShared: true, split: 'test', metrics, confusion: null };
  expect(page({}, [own, ...counts])).toMatch(
    /Pooled test results[^]*210 rows from 3 hospitals[^]*Local result[^]*6 of 10/,
  );
});
