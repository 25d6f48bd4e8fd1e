// Files whose texts are too large to stay in memory.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { chosenOptions } from '../../../src-enclave/workflows/runs/plan/chosen-options.ts';
import { prepareRun } from '../../../src-enclave/workflows/runs/prepare-run.ts';
import { loadChosenData } from '../../../src-enclave/workflows/runs/run-data.ts';
import { longLetters, writeLongLetters } from '../../support/long-letters.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

it('gives DP-SGD the test set that evaluation reads later', { timeout: 240_000 }, async () => {
  const folder = temporaryFolder();
  const letters = longLetters(170).map((one, row) => ({ ...one, letter: `Case ${row}: ${'x'.repeat(100_000)}` }));
  writeLongLetters(folder, letters);
  const file = { data: join(folder, 'letters.jsonl'), task: 'classification', text: 'letter', label: 'fell' };
  const flags = {
    ...file,
    epsilon: '8',
    keepIdentifiers: true,
    confirmReading: true,
    model: await writeTinyModel(join(folder, 'tiny')),
  };
  const { options } = await chosenOptions(parseTrainOptions(flags, { cores: 1, storeRoot: folder }));
  const run = await prepareRun(options, null);
  await run.dispose();
  const { test } = (await loadChosenData(options)).examples;
  expect(run.texts.test.map(({ source }) => source?.[0]?.slice(0, 9))).toEqual(
    test.map(({ first }) => first.slice(0, 9)),
  );
});
