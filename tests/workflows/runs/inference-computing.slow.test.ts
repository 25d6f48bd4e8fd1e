// A copy of a model must have the scores that its run reported, also after training in int8.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { readRunPlan } from '../../../src-enclave/workflows/runs/folder/read-plan.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { wardNotes } from '../../support/ward-notes.ts';
import { adapterDigest } from '../../support/cli-runs.ts';

const notes = '--data notes.csv --text note --threads 1';
const labelled = `${notes} --model tiny --task classification --label ward --split 50/25/25`;
const tuning = '--max-tokens 16 --epochs 1 --learning-rate 0.02';
const simulation = 'simulate --hospitals 2 --partition iid --no-local --rounds 1';

async function setUp() {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  writeFileSync(join(folder, 'notes.csv'), wardNotes('ash', 48));
  const scoresOf = async (line: string) => {
    const { federated, test } = resultOf(await runHere(`${line} ${labelled}`.split(' '), folder));
    const { loss, brier = Number.NaN, auroc } = expectDefined(federated ?? test ?? undefined, 'metrics');
    return { loss, brier, auroc };
  };
  return { folder, scoresOf };
}

it.each([
  ['none', 'train --adapter head --no-words'],
  ['avx2', `train ${tuning}`],
  ['none', `${simulation} --together steps ${tuning}`],
  ['none', `${simulation} --together rounds ${tuning}`],
  ['none', `${simulation} --method split --cut 1 ${tuning}`],
])('a copy of the adapter reproduces the reported scores, with the CPU features %s: %s', async (features, command) => {
  vi.stubEnv('CLOISTER_CPU_FEATURES', features);
  const { folder, scoresOf } = await setUp();
  const { loss, brier, auroc } = await scoresOf(`${command} --arithmetic int8 --out run`);
  cpSync(join(folder, 'run/adapter'), join(folder, 'copy'), { recursive: true });
  const reported = { loss: expect.closeTo(loss, 6), brier: expect.closeTo(brier, 6), auroc };
  expect(await scoresOf('evaluate --adapter copy')).toEqual(reported);
  expect(await scoresOf('evaluate --adapter copy --arithmetic int8')).not.toEqual(reported);
});

it('trains in int8, but predicts in it by default only in the folder of a run that was tested in it', async () => {
  const { folder, scoresOf } = await setUp();
  const outputsOf = async (adapter: string) => {
    const line = `predict --adapter ${adapter} ${notes} --out table.csv --overwrite`;
    expect(await cliHere(line.split(' '), folder, join(folder, 'store'))).toMatchObject({ exitCode: 0 });
    return {
      ...(await scoresOf(`evaluate --adapter ${adapter}`)),
      table: readFileSync(join(folder, 'table.csv'), 'utf8'),
    };
  };
  await scoresOf(`train ${tuning} --arithmetic int8 --out run`);
  await scoresOf(`train ${tuning} --arithmetic float32 --out precise`);
  expect(adapterDigest(join(folder, 'run'))).not.toBe(adapterDigest(join(folder, 'precise')));
  cpSync(join(folder, 'run/adapter'), join(folder, 'copy'), { recursive: true });

  vi.stubEnv('CLOISTER_CPU_FEATURES', 'vnni');
  const rounded = await outputsOf('run --arithmetic int8');
  const exact = await outputsOf('run --arithmetic float32');
  expect(rounded.loss).not.toBe(exact.loss);
  expect(rounded.table).not.toBe(exact.table);
  expect(await outputsOf('run')).toEqual(exact);

  const { inferenceArithmetic, ...planOfEarlierRelease } = await readRunPlan(join(folder, 'run'));
  expect(inferenceArithmetic).toBe('float32');
  writeFileSync(join(folder, 'run/plan.json'), JSON.stringify(planOfEarlierRelease));
  expect(await outputsOf('run')).toEqual(rounded);
  expect(await outputsOf('copy')).toEqual(exact);
});
