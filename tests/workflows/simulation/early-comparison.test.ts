// A federation whose average is worse than its hospitals says so after the first round.

import { expect, it } from 'vitest';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { worseThanLocalOnly } from '../../../src-enclave/workflows/simulation/early-comparison.ts';

const metrics = (accuracy: number, examples = 200) => ({ examples, loss: 0.5, accuracy, commonest: 0.3 });
const own = (hospital: string | null, accuracy: number): RunEvent => ({
  kind: 'evaluation',
  setting: 'federated',
  hospital,
  round: 1,
  split: 'validation',
  metrics: metrics(accuracy, 64),
  confusion: null,
});
const hospitals = [own(null, 0.3), own('ash', 0.8), own('birch', 0.9)];

it('warns with both scores and a remedy if the federated model is worse than the local-only ones', () => {
  const said = worseThanLocalOnly(metrics(0.5), hospitals)?.message;
  expect(said).toContain('is 50.0%, compared with their mean of 85.0%');
  expect(said).toContain('--mode steps');
});

it.each([
  ['the average is as good', metrics(0.84), hospitals],
  ['a handful of rows says nothing', metrics(0.5, 10), hospitals],
  ['hospitals have no models of their own', metrics(0.5), [own(null, 0.3)]],
])('does not warn if %s', (_, shared, events) => expect(worseThanLocalOnly(shared, events)).toBeNull());
