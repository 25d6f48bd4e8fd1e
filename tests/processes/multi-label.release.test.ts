// Several labels for each text in every way of training, and in use: real commands on a tiny model.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { RunResult } from '../../src-enclave/common/schemas/results/run-events.ts';
import { cliHere, runHere } from '../support/cli-here.ts';
import { importFile, openStewardData, prepareStore, questionAnswers } from '../support/steward.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-multi-label-'));
const signs = { asthma: 'J45', diabetes: 'E11', hypertension: 'I10' };
const rows = Array.from({ length: 240 }, (_, row) => {
  const own = Object.entries(signs).filter((_sign, at) => (row >> at) & 1);
  return {
    row,
    note: `Bed ${row} has ${own.map(([sign]) => sign).join(' and ') || 'nothing'}`,
    codes: own.map(([, code]) => code).toSorted(),
  };
});
const words = (text: string): string[] => text.split(' ');
const data = words(
  '--data notes.csv --task multi-label --text note --label code --label-table codes.csv --join id --threads 1',
);

beforeAll(async () => {
  await writeTinyModel(join(folder, 'tiny'));
  const write = (name: string, lines: readonly string[]): void => writeFileSync(join(folder, name), lines.join('\n'));
  write('notes.csv', ['id,note,all', ...rows.map(({ row, note, codes }) => `p${row},${note},${codes.join(';')}`)]);
  write('codes.csv', ['id,code', ...rows.flatMap(({ row, codes }) => codes.map((code) => `p${row},${code}`))]);
});
afterAll(() => rmSync(folder, { recursive: true }));

async function resultOf(command: string, more: string): Promise<RunResult> {
  const { events, error } = await runHere([command, ...data, ...words(`--split 60/15/25 ${more}`)], folder);
  const last = events.at(-1);
  if (last?.kind !== 'result') throw new Error(JSON.stringify(error));
  return last;
}

it.each([
  ['train', '--folds 2'],
  ['train', '--epsilon 8 --labels E11,I10,J45'],
  ['train', '--shielded --epochs 1'],
  ['simulate', '--hospitals 3 --partition dirichlet:0.5'],
  ['simulate', '--hospitals 3 --no-local --together steps --epsilon 8'],
  ['simulate', '--hospitals 3 --no-local --rounds 4 --epochs 3 --together rounds --head-learning-rate 0.05'],
  ['simulate', '--hospitals 2 --no-local --method split --rounds 1 --epochs 1'],
])('learns with %s %s', async (command, flags) => {
  const { test, federated = test } = await resultOf(command, `--model tiny ${flags}`);
  expect(federated?.byLabel?.map(({ label }) => label)).toEqual(['E11', 'I10', 'J45']);
  // Giving all labels to every row reaches 0.68.
  expect(federated?.microF1).toBeGreaterThan(0.8);
});

it.each(['--no-secure-aggregation', '--secure-aggregation'])(
  'fits the head first in synchronous training, with %s',
  async (flag) => {
    // With the few steps of one pass alone, it learns next to nothing.
    const { federated } = await resultOf(
      'simulate',
      `--model tiny --hospitals 3 --no-local --partition dirichlet:0.3 --together steps --rounds 1 --epochs 1 --batch 64 ${flag}`,
    );
    expect(federated?.microF1).toBeGreaterThan(0.9);
  },
);

it('uses the thresholds chosen in training for evaluation, the report and predictions', async () => {
  const { test } = await resultOf('train', '--model tiny --epochs 1 --out run');
  expect(test?.microF1).toBeGreaterThan(0.95);
  expect((await resultOf('evaluate', '--model tiny --adapter run')).test?.byLabel).toEqual(test?.byLabel);
  expect(readFileSync(join(folder, 'run', 'report.html'), 'utf8')).toContain('By label');
  expect(readFileSync(join(folder, 'run', 'adapter', 'cloister.json'), 'utf8')).toContain('multi_label_classification');
  const asked =
    'predict --adapter run --model tiny --data notes.csv --text note --label all --out said.csv --threads 1';
  await cliHere(words(asked), folder, join(folder, 'store'));
  const [heads, ...lines] = readFileSync(join(folder, 'said.csv'), 'utf8').trim().split(/\r?\n/);
  expect(heads).toBe('row,label,p(E11),p(I10),p(J45),true label,note');
  expect(lines[6]).toMatch(/^7,"?E11; I10"?,.*,"?E11; I10"?,$/);
});

it('is imported with its second table', async () => {
  const home = join(folder, 'home');
  prepareStore(home);
  const hospital = await openStewardData(home);
  const task = {
    task: 'multi-label',
    dataset: 'notes',
    title: 'Notes',
    noun: 'note',
    description: '',
    licence: '',
  } as const;
  const labelTable = { path: join(folder, 'codes.csv'), label: 'code', join: 'id' };
  const answers = questionAnswers({
    task,
    fields: { columns: { id: 'person', note: 'text' }, labelTable },
    permission: { when: 'later' },
  });
  try {
    const { statistics } = await importFile(hospital, join(folder, 'notes.csv'), answers);
    expect(statistics.labels).toEqual(['E11', 'I10', 'J45'].map((label) => ({ label, rows: 120 })));
  } finally {
    hospital.close();
  }
});
