// A model that declares first-token pooling is trained with it, and whatever was trained keeps its pooling when the files change.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readSidecar } from '../../../src-enclave/ml/model/adapters/adapter-files.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { defineModel } from '../../../src-enclave/workflows/runs/run-model.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { firstTokenFiles, writeFiles } from '../../support/pooling-files.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { createStudy } from '../../../src-enclave/workflows/studies/create-study.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';

async function setUp() {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  const data = [...writeSmallData(folder, { train: 24, validation: 8, test: 8 }), '--threads', '1'];
  const training = [...data, '--model', model, '--max-tokens', '32', '--batch', '8', '--learning-rate', '0.002'];
  const poolingOf = (run: string) => readSidecar(join(folder, run, 'adapter'))?.pooling;
  return { folder, model, data, training, poolingOf };
}

it.each([
  'train --epochs 1',
  'simulate --hospitals 2 --rounds 1',
  'simulate --hospitals 2 --rounds 1 --method split --cut 1 --states fp32',
])('%s records the pooling in the adapter, and evaluate needs nothing else', async (command) => {
  const { folder, model, data, training, poolingOf } = await setUp();
  writeFiles(model, firstTokenFiles);
  const trained = resultOf(await runHere([...command.split(' '), ...training, '--out', 'run'], folder));
  expect(poolingOf('run')).toBe('first');
  rmSync(join(model, 'modules.json'));
  const evaluated = resultOf(await runHere(['evaluate', '--adapter', 'run', ...data], folder));
  expect(evaluated.test?.loss).toBeCloseTo((trained.test ?? trained.federated)?.loss ?? Number.NaN, 5);
});

it('a run of an earlier release, and training from its adapter, keep mean pooling', async () => {
  const { folder, model, training, poolingOf } = await setUp();
  await runHere(
    ['simulate', ...training, '--hospitals', '2', '--rounds', '3', '--out', 'old'],
    folder,
    ({ kind }) => kind === 'round',
  );
  const file = join(folder, 'old', 'options.json');
  const stored = readFileSync(file, 'utf8');
  expect(stored).toContain('"pooling": "mean",');
  writeFileSync(file, stored.replace('"pooling": "mean",', ''));
  writeFiles(model, firstTokenFiles);
  expect(resultOf(await runHere(['simulate', '--resume', 'old'], folder)).resumed).toBe(true);
  resultOf(await runHere(['train', ...training, '--epochs', '1', '--from', 'old', '--out', 'new'], folder));
  expect([poolingOf('old'), poolingOf('new')]).toEqual(['mean', 'mean']);
});

it('the terms of a study decide the pooling, and not the files that a hospital has', async () => {
  const [declaring, plain] = [temporaryFolder(), temporaryFolder()];
  writeFiles(join(declaring, 'tiny'), firstTokenFiles);
  const termsIn = async (folder: string) => {
    const model = await writeTinyModel(join(folder, 'tiny'));
    const flags = {
      title: 'T',
      office: 'O',
      purpose: 'P',
      hospitals: 'ash,birch',
      model,
      licence: 'none',
      simulated: true,
    };
    return await createStudy(null, (await planStudy(flags, { cores: 1, storeRoot: join(folder, 'store') })).choices);
  };
  const [first, mean] = [await termsIn(declaring), await termsIn(plain)];
  expect(mean.recipe).not.toHaveProperty('pooling');
  const heads = [
    { recipe: first.recipe, folder: plain },
    { recipe: mean.recipe, folder: declaring },
  ].map(({ recipe, folder }) => {
    const checkpoint = openCheckpoint(join(folder, 'tiny'));
    const { head } = defineModel(checkpoint, recipe, { ...recipe, classes: 2 });
    checkpoint.close();
    return head;
  });
  expect(heads).toMatchObject([{ pooling: 'first' }, { pooling: 'mean' }]);
});
