// The app's comparison of methods, with real processes and a tiny model.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { openRunFiles } from '../../../src-enclave/programs/desktop/runs/run-files.ts';
import { newRun } from '../../../src-enclave/programs/desktop/runs/managed-run.ts';
import { simulationChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { keptTestRunSchema } from '../../../src-enclave/common/schemas/results/test-run.ts';
import { cliHere } from '../../support/cli-here.ts';
import { writeEveryTask } from '../../support/combinations.ts';
import { openApp } from '../../support/open-app.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { Site } from '../../support/restored-site.ts';
import { passphrase } from '../../support/steward.ts';

it('runs the methods in turn, continues after a restart, and never pairs different rows', async () => {
  const home = temporaryFolder();
  await writeEveryTask(home);
  await cliHere(['model', 'add', './encoder'], home, home);
  const path = join(home, 'rows.jsonl');
  const columns = { reading: {}, task: 'classification', text: 'text', pair: null, answer: 'sign', mayUse: true };
  const trial = keptTestRunSchema.parse({ path, fileName: 'rows.jsonl', choice: columns, testShare: 0.4 });
  const choice = {
    ...simulationChoiceSchema.parse({ model: 'encoder', hospitals: 2, rounds: 1, data: 'alike' }),
    trial,
  };
  const source = {
    run: await openRunFiles(join(home, 'runs')).create({ ...newRun(choice, Date.now()), wanted: 'stop' }),
  };

  const first = await openApp(home);
  const { id } = await first.api.comparisons.start({ source, methods: ['local', 'shielded-prefix', 'split'] });
  await first.dispose();
  const { api } = await openApp(home);
  const runsOf = async (wanted: string) => (await api.runs.list()).filter(({ comparison }) => comparison === wanted);
  const until = async (states: readonly string[]) =>
    await vi.waitFor(async () => expect((await runsOf(id)).map(({ state }) => state)).toEqual(states), {
      timeout: 200_000,
      interval: 200,
    });
  await until(['finished', 'finished', 'finished']);
  const { view, methods } = await api.comparisons.get({ id, language: 'de' });
  expect(view?.rows.flatMap((row) => (row.at(-1) ? `${row[0]}: ${row.at(-1)}` : []))).toEqual([
    'Jedes Krankenhaus allein: Beschleuniger',
    'Einfach föderiert, LoRA: Server (Updates), Beschleuniger',
    'Methode 1, P-Tuning v2: Server (Updates)',
    'Methode 2, LoRA: Server (Texte), Beschleuniger',
  ]);
  expect((await api.comparisons.report({ id, language: 'de' })).html).toMatch(/lang="de".*<svg.*Daten: \S/s);

  // Two methods are repeated. The file changes once the hospitals of the first have read it.
  for (const { run } of [...methods.slice(1, 2), ...methods.slice(3)]) await api.runs.remove({ id: run ?? '' });
  expect(await api.comparisons.resume({ id })).toEqual({ id });
  const plain = { id: (await runsOf(id))[0]?.id ?? '' };
  await api.runs.pause(plain);
  await until(['paused', 'finished']);
  while ((await runsOf(id))[0]?.roundsDone === 0) {
    await api.runs.resume(plain);
    await api.runs.pause(plain);
    await until(['paused', 'finished']);
  }
  appendFileSync(path, '\n{"text":"cough since Monday","sign":"cough"}');
  await api.runs.resume(plain);
  await until(['failed', 'finished', 'finished']);
  expect((await runsOf(id))[0]?.failure?.detail).toContain('The rows have changed');
  const restarted = await api.comparisons.resume({ id });
  expect(await runsOf(restarted.id)).toMatchObject([{ method: 'federated', adapter: 'lora' }]);
});

it('needs a permission for a dataset, and starts again after a withdrawal', async () => {
  const site = await Site.create();
  await writeEveryTask(site.home);
  await cliHere(['model', 'add', './encoder'], site.home, site.home);
  await site.whileClosed(async () => {
    const { api, dispose } = await openApp(site.home);
    await api.vault.unlock({ passphrase });
    const choice = simulationChoiceSchema.parse({ model: 'encoder', hospitals: 2, dataset: 'letters', study: 'pilot' });
    await expect(api.comparisons.plan({ choice: { ...choice, study: 'other' } })).rejects.toMatchObject({
      code: 'not-permitted',
    });
    const { id } = await api.comparisons.start({ source: { choice }, methods: [] });
    await vi.waitFor(async () => expect(await api.runs.list()).toMatchObject([{ state: 'finished' }]), {
      timeout: 200_000,
      interval: 200,
    });
    expect(await api.comparisons.resume({ id })).toEqual({ id });
    await api.withdrawals.withdraw({ request: { scope: 'person', keys: ['dill'], dataset: null }, hospital: 'Ash' });
    expect(await api.comparisons.resume({ id })).not.toEqual({ id });
    await dispose();
  });
});
