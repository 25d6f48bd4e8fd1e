// A hospital's IT department can forbid training on files, which withdrawals do not reach.

import { expect, it, vi } from 'vitest';
import { samples } from '../../../src-enclave/common/schemas/datasets/samples.ts';
import { loadChosenData, samplePath, splitBeside } from '../../../src-enclave/workflows/runs/run-data.ts';

it('refuses a file, but not a built-in sample, if IT requires registered datasets', async () => {
  const [{ task, columns }, path] = [samples.pairs, samplePath('pairs')];
  const split = { kind: 'file', path: splitBeside(path) } as const;
  const load = async (data: string | null) =>
    await loadChosenData({ task, ...columns, answer: null, labels: null, seed: 0, split, data });
  vi.stubEnv('CLOISTER_REGISTRATION', 'required');
  await expect(load(path)).rejects.toMatchObject({ code: 'not-permitted' });
  const { examples } = await load(null);
  vi.stubEnv('CLOISTER_REGISTRATION', 'optional');
  expect((await load(path)).examples.train).toHaveLength(examples.train.length);
});
