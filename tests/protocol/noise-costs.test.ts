import { expect, it } from 'vitest';
import { fewestPeople, noiseCost, sizeSentence, type NoisyRun } from '../../src-enclave/protocol/dp/noise-costs.ts';

const run: NoisyRun = { epsilon: 3, task: 'pair', labels: 2, adapter: 'head', noise: 'once', hospitals: 4 };

it('is what was measured at its size, and grows with fewer people, more noise and noise of each hospital', () => {
  expect(noiseCost(run, 800)).toBe(18);
  for (const [worse, people] of [
    [run, 300],
    [{ ...run, epsilon: 1 }, 800],
    [{ ...run, noise: 'each' }, 800],
  ] as const)
    expect(noiseCost(worse, people)).toBeGreaterThan(20);
  // No worse than the commonest answer.
  expect(noiseCost(run, 1)).toBe(44);
});

it('is not made up for what was not measured', () => {
  expect(noiseCost({ ...run, adapter: 'lora' }, 800)).toBeNull();
  expect(noiseCost({ ...run, task: 'generation' }, 800)).toBeNull();
});

it('says when the people are too few', () => {
  expect(fewestPeople(run)).toBe(280);
  expect(sizeSentence(run, 279)?.code).toBe('noise.tooFew');
  expect(sizeSentence(run, 280)).toBeNull();
});
