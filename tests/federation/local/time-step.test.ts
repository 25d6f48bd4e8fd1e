import { expect, it } from 'vitest';
import { timeStep } from '../../../src-enclave/federation/local/time-step.ts';

it('leaves the warm-up calls out of the times', async () => {
  const durationsMs = [9000, 5000, 2000, 1000];
  let nowMs = 0;
  const work = (): Promise<number> => Promise.resolve((nowMs += durationsMs.shift() ?? Number.NaN));
  expect(await timeStep(work, { warmUps: 2, timed: 2 }, () => nowMs)).toEqual([2, 1]);
});
