// Compares the rows whose gradients a run computes with its plan, for every task and training mode.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { decodePlan } from '../../../src-enclave/common/schemas/results/decode-plan.ts';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { readRunPlan } from '../../../src-enclave/workflows/runs/folder/run-folder.ts';
import { cliHere } from '../../support/cli-here.ts';
import { dataFlags, tasks, writeEveryTask } from '../../support/combinations.ts';
import { wordsOf } from '../../support/command-words.ts';
import { removeFolder } from '../../support/temporary-folder.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-test-'));
beforeAll(() => writeEveryTask(folder));
afterAll(() => removeFolder(folder));

const run = (line: string, interruptAt?: Parameters<typeof cliHere>[3]) =>
  cliHere(wordsOf(line), folder, join(folder, 'home'), interruptAt);

const simulate = 'simulate --no-local --hospitals 3 --partition iid';
const modes = [
  'train',
  `${simulate} --mode steps`,
  `${simulate} --mode steps --secure-aggregation`,
  `${simulate} --mode rounds`,
  `${simulate} --method split`,
];
// The linear extractor takes no steps, and two tasks cannot be split.
const lines = tasks
  .slice(0, -1)
  .flatMap((task) => modes.map((mode) => `${mode} ${task}`))
  .filter((line) => !/split --task (?:pretraining|fields)/.test(line));
const cases = [
  ...lines.map(
    (line) => `${line} --batch 4 --epochs 2 --learning-rate 0.001${line.startsWith('train') ? '' : ' --rounds 1'}`,
  ),
  ...lines.filter((line) => line.includes('--task spans')),
];

it.each(cases)('%s reads the planned rows', async (line) => {
  const step = vi.spyOn(ModelSession.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  const out = `run-${cases.indexOf(line)}`;
  expect(await run(`${line} ${dataFlags(line)} --answers 0 --out ${out}`)).toMatchObject({ exitCode: 0 });
  const plan = await readRunPlan(join(folder, out));
  const read = step.mock.calls.flatMap(([texts]) => texts).filter(({ within }) => within === undefined);
  const { mode, totalEpochs } = decodePlan(plan);
  const surplus = read.length - totalEpochs * plan.data.train;
  expect(surplus).toBeGreaterThanOrEqual(0);
  // Each synchronous round is rounded up to a whole step.
  expect(surplus).toBeLessThan(mode === 'steps' ? (plan.federation?.rounds ?? 1) * plan.training.batchSize : 1);
  expect(new Set(read).size).toBe(plan.data.train);
});

it('resumes with the warm-up of the plan, even if that is no longer the default', async () => {
  const line = 'train --task spans --model ./encoder --batch 4 --epochs 4 --warmup 0.5';
  await run(`${line} ${dataFlags(tasks[4] ?? '')} --out whole`);
  await run(`${line} ${dataFlags(tasks[4] ?? '')} --out resumed`, (event) => event.kind === 'step');
  for (const [name, unchosen] of Object.entries({ 'plan.json': '', 'options.json': '"warmup": null,' })) {
    const file = join(folder, 'resumed', name);
    const stored = readFileSync(file, 'utf8');
    expect(stored).toContain('"warmup": 0.5,');
    writeFileSync(file, stored.replace('"warmup": 0.5,', unchosen));
  }
  expect(await run('train --resume resumed')).toMatchObject({ exitCode: 0 });
  const [whole, resumed] = ['whole', 'resumed'].map((out) =>
    readFileSync(join(folder, out, 'adapter/adapter_model.safetensors')),
  );
  expect(resumed).toEqual(whole);
});
