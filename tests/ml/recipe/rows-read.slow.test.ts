// Compares the rows whose gradients a run computes with its plan, for every task and training mode.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { ModelSession } from '../../../src-enclave/ml/training/model-session.ts';
import { readRunPlan } from '../../../src-enclave/workflows/runs/folder/read-plan.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { dataFlags, tasks, writeEveryTask } from '../../support/combinations.ts';
import { wordsOf } from '../../support/command-words.ts';
import { removeFolder } from '../../support/temporary-folder.ts';
import { RunHistory } from '../../../src-enclave/reports/run-history.ts';
import { sumOf } from '../../../src-enclave/common/base/sums.ts';
import { passesOf } from '../../../src-enclave/common/schemas/recipe.ts';
import { modeOf } from '../../../src-enclave/common/schemas/results/run-plan.ts';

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
  `${simulate} --mode rounds --secure-aggregation`,
  `${simulate} --method split`,
  `${simulate} --method shielded`,
  'simulate --compare --hospitals 3 --partition iid --mode rounds',
];
// The linear extractor takes no steps, and two tasks cannot be split. Shielding is slow, and only replaces the engine.
const lines = tasks
  .slice(0, -1)
  .flatMap((task) => modes.map((mode) => `${mode} ${task}`))
  .filter(
    (line) => !/split --task (?:pretraining|fields)|shielded --task (?!classification|spans|generation)/.test(line),
  );
const cases = [
  ...lines.map(
    (line) => `${line} --batch 4 --epochs 2 --learning-rate 0.001${line.startsWith('train') ? '' : ' --rounds 1'}`,
  ),
  ...lines.filter(
    (line) => /--task (?:spans|generation)/.test(line) && !/shielded|--compare|rounds --secure/.test(line),
  ),
];

let runs = 0;
async function rowsReadBy(line: string) {
  const step = vi.spyOn(ModelSession.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  const out = `run-${runs++}`;
  const { exitCode, events, stderr } = await runHere(
    wordsOf(`${line} ${dataFlags(line)} --answers 0 --out ${out}`),
    folder,
  );
  expect(exitCode, stderr).toBe(0);
  const plan = await readRunPlan(join(folder, out));
  const read = step.mock.calls.flatMap(([texts]) => texts).filter(({ within }) => within === undefined);
  const history = new RunHistory();
  for (const event of events) history.apply(event);
  return { plan, read, reported: history.epochs };
}

it.each(cases)('%s reads the planned rows, and reports them', async (line) => {
  const { plan, read, reported } = await rowsReadBy(line);
  const [mode, totalEpochs] = [modeOf(plan), passesOf(plan.recipe)];
  // The local-only models together, and the centralised one, each read as much as the federation.
  const rows = read.length / (plan.federation?.compare ? 3 : 1);
  expect(reported.epochsRun).toBeCloseTo(rows / plan.data.train, 1);
  const surplus = rows - totalEpochs * plan.data.train;
  expect(surplus).toBeGreaterThanOrEqual(0);
  // Each synchronous round is rounded up to a whole step.
  expect(surplus).toBeLessThan(mode === 'steps' ? (plan.recipe.federation?.rounds ?? 1) * plan.recipe.batch : 1);
  // The hospitals of a comparison encode their own rows, and its baselines encode them again.
  expect(new Set(read).size).toBe(plan.data.train * (plan.federation?.compare ? 2 : 1));
});

it.each([0, 4])('reports that a very small hospital was read more often (task %i)', async (task) => {
  const { plan, read, reported } = await rowsReadBy(
    `simulate --no-local --no-secure-aggregation --hospitals 2 --partition dirichlet:0.5 --mode steps --epochs 2 ${tasks[task]}`,
  );
  const smallest = Math.min(...(plan.federation?.hospitals ?? []).map(({ examples }) => examples));
  const times = [...new Set(read)].map((text) => read.filter((other) => other === text).length);
  const ofSmallest = times.toSorted((left, right) => right - left).slice(0, smallest);
  expect(reported.epochsRun).toBeCloseTo(read.length / plan.data.train, 1);
  expect(reported.maxEpochsRun).toBeGreaterThan(passesOf(plan.recipe) + 1);
  expect(reported.maxEpochsRun).toBeCloseTo(sumOf(ofSmallest) / smallest, 1);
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
