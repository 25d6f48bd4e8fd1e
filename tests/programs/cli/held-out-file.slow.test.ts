// Tests `--predictions`, and the columns that `evaluate` takes from an adapter.

import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { mainMetrics } from '../../../src-enclave/common/schemas/results/run-finding.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { binaryAuroc } from '../../../src-enclave/ml/training/evaluation/metrics.ts';
import { changingSite } from '../../support/changing-site.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { endOf, type CliEnd } from '../../support/cli-process.ts';
import { wordsOf } from '../../support/command-words.ts';
import {
  growingDataset,
  labelledInApp,
  letter,
  letterFile,
  letters,
  type Letter,
} from '../../support/growing-dataset.ts';
import { writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

type Row = Readonly<Record<string, string | number | null>>;

const rowsIn = (folder: string, name: string): Row[] =>
  readFileSync(join(folder, name), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

function metricsOf({ events, error }: CliEnd) {
  const result = events.at(-1);
  if (result?.kind !== 'result') throw new Error(error?.message);
  return mainMetrics(result);
}

/** Returns the figures that a statistician would compute from the rows. */
const figuresOf = (rows: readonly Row[]) => ({
  examples: rows.length,
  accuracy: rows.filter((row) => row['label'] === row['true label']).length / rows.length,
  auroc: binaryAuroc(
    rows.map((row) => Number(row['p(south)'])),
    rows.map((row) => row['true label'] === 'south'),
  ),
});

function expectOwnLetters(rows: readonly Row[]): void {
  const own = rows.map(({ row }) => letter(Number(row) - 1));
  expect(rows.map((row) => [row['id'], row['true label']])).toEqual(own.map((one) => [one['note_id'], one['ward']]));
}

async function plainFolder(rows: readonly Letter[], task = 'classification') {
  const folder = temporaryFolder();
  const put = (name: string, ...file: Parameters<typeof letterFile>): void =>
    renameSync(letterFile(...file), join(folder, name));
  put('letters.csv', rows);
  const model = await writeTinyModel(join(folder, 'tiny'));
  const data = `--data letters.csv --task ${task} --text note --label ward --model ${model} --adapter head --threads 1`;
  const run = async (line: string, interruptAt?: Parameters<typeof runHere>[2]) =>
    await runHere(wordsOf(line), folder, interruptAt);
  return { folder, data, put, run };
}

it('saves the rows of all folds without those of a patient who refused, also after an interruption', async () => {
  const refusing = letters(0, 80).map((one) => ({ ...one, consent: one['patient'] === '003' ? 'no' : 'yes' }));
  const { folder, data, run } = await plainFolder(refusing);
  const train = `train ${data} --folds 3 --id note_id --predictions rows.jsonl --out run`;
  await run(train, (event) => event.kind === 'status' && event.fold?.done === 1);
  expect(existsSync(join(folder, 'rows.jsonl'))).toBe(false);
  const metrics = metricsOf(await run('train --resume run'));
  const rows = rowsIn(folder, 'rows.jsonl');
  expect(metrics).toMatchObject({ ...figuresOf(rows), examples: 78, folds: 3 });
  expectOwnLetters(rows);
  expect(rows.filter(({ id }) => id === '0002' || id === '0042')).toEqual([]);
  const patients = [...Map.groupBy(rows, ({ patient }) => patient).values()];
  expect(patients.map((own) => [own.length, new Set(own.map(({ fold }) => fold)).size])).toEqual(
    Array.from({ length: 39 }, () => [2, 1]),
  );
  expect(new Set(rows.map(({ fold }) => fold))).toEqual(new Set([1, 2, 3]));

  expect(metricsOf(await run('train --resume run'))).toEqual(metrics);
  expect((await run('train --resume run --predictions late.csv')).error?.message).toContain('already finished');
});

it('saves the test rows of a simulation’s federated model', async () => {
  const { folder, data, run } = await plainFolder(letters(0, 80));
  const flags = '--hospitals 3 --partition iid --no-local --split 60/20/20 --id note_id --predictions rows.jsonl';
  const metrics = metricsOf(await run(`simulate ${data} ${flags}`));
  expect(metrics).toMatchObject(figuresOf(rowsIn(folder, 'rows.jsonl')));
  expectOwnLetters(rowsIn(folder, 'rows.jsonl'));
});

it('evaluates a new multi-label file as the run read its own, and saves a column for each label', async () => {
  const coded = (from: number, to: number): Letter[] =>
    letters(from, to).map(({ note = '', patient = '' }, at) => ({
      note,
      who: patient,
      dx_a: at % 2 ? '1' : '2',
      dx_b: at % 3 ? '2' : '1',
    }));
  const { folder, data, put, run } = await plainFolder(coded(0, 80), 'multi-label');
  metricsOf(await run(`train ${data.replace('ward', 'dx_*')} --label-values 1=yes,2=no --person who --out run`));
  put('gold.csv', coded(100, 160));
  const metrics = metricsOf(await run('evaluate --adapter run --data gold.csv --predictions rows.jsonl'));
  const rows = rowsIn(folder, 'rows.jsonl');
  const count = (...columns: string[]): number => rows.filter((row) => columns.every((name) => row[name] === 1)).length;
  const byLabel = (metrics?.byLabel ?? []).map(({ label }) => {
    const found = count(`true(${label})`, `predicted(${label})`);
    return { label, cases: count(`true(${label})`), found, falseAlarms: count(`predicted(${label})`) - found };
  });
  expect(byLabel.map(({ cases }) => cases)).toEqual([30, 20]);
  expect(metrics).toMatchObject({ examples: 60, patients: 40, byLabel });
  put('anonymous.csv', coded(100, 160), ['note', 'dx_a', 'dx_b']);
  expect(metricsOf(await run('evaluate --adapter run --data anonymous.csv'))).toMatchObject({ examples: 60 });
});

it.each([
  ['--predictions rows.xlsx', 'must end in .csv or .jsonl'],
  ['--predictions letters.csv', 'must not be the input file'],
  ['--predictions old.csv', 'already exists'],
  ['--predictions run/rows.csv', 'outside the run’s folder'],
  ['--predictions rows.csv --id nothing', 'nothing'],
  ['--id note_id', 'needs --predictions'],
])('refuses %s before it trains', async (flags, reason) => {
  const { data, put, run } = await plainFolder(letters(0, 40));
  put('old.csv', letters(0, 1));
  const { error, events } = await run(`train ${data} --out run ${flags}`);
  expect(error?.message).toContain(reason);
  expect(events).toEqual([]);
});

it('exports a dataset’s rows with their record IDs and logs it, without a withdrawn patient', async () => {
  const site = await changingSite(letterFile(letters(0, 80)));
  const { home } = site;
  const [model, saved] = [await writeTinyModel(join(home, 'tiny')), temporaryFolder()];
  const run = async (line: string): Promise<CliEnd> => {
    const words = wordsOf(`${line} --threads 1 --passphrase-file ${writePassphrase(home)}`);
    const { exitCode, lines, stderr } = await site.whileClosed(async () => await cliHere(words, saved, home));
    return endOf(exitCode, lines, stderr);
  };
  const dataset = '--dataset notes --study pilot';
  const trained = await run(
    `train ${dataset} --model ${model} --adapter head --folds 2 --out run --predictions a.jsonl`,
  );
  expect(metricsOf(trained)).toMatchObject({ ...figuresOf(rowsIn(saved, 'a.jsonl')), examples: 80 });
  expectOwnLetters(rowsIn(saved, 'a.jsonl'));

  renameSync(letterFile(letters(100, 130), ['note', 'ward']), join(saved, 'gold.csv'));
  expect(metricsOf(await run('evaluate --adapter run --data gold.csv'))).toMatchObject({ examples: 30 });
  rmSync(join(saved, 'gold.csv'));

  await site.withdraw('009');
  await run(`evaluate ${dataset} --adapter run --part all --predictions b.jsonl`);
  const left = new Set(rowsIn(saved, 'b.jsonl').map(({ id }) => id));
  expect(letters(0, 80).flatMap(({ note_id: id = '' }) => (left.has(id) ? [] : id))).toEqual(['0008', '0048']);
  const entries = await site.data.log.use(async (chain) => await chain.entries({ limit: 1000 }));
  const exports = entries.filter(({ event }) => event.kind === 'event' && event.action === 'predictions.exported');
  expect(exports).toMatchObject([{ event: { counts: { rows: 80 } } }, { event: { counts: { rows: 78 } } }]);
  expect(readdirSync(saved).toSorted()).toEqual(['a.jsonl', 'b.jsonl', 'run']);
});

it('refuses the export if a patient withdraws after the rows were read', async () => {
  const site = await changingSite(letterFile(letters(0, 40)));
  const opened = await datasetAccess(site.data, Date.now)({ dataset: 'notes', study: 'pilot', kind: 'evaluate' });
  await opened.read();
  await opened.begin({ run: 'check', folder: null, isResumed: false });
  await site.withdraw('009');
  await expect(opened.logPredictionExport(40, 'csv')).rejects.toMatchObject({ code: 'not-permitted' });
});

it.each([
  ['imported with labels', undefined],
  ['labelled in the app, which a run reads in another order', labelledInApp],
])('finds the record IDs of rows that were %s, also after an addition', async (_name, fields) => {
  const site = await growingDataset({ rows: letters(0, 30), ...(fields && { fields }) });
  for (let row = 5; row < 30; row++) await site.label(row, row % 3 ? 0 : 1);
  const before = await site.train();
  await site.add(letters(30, 40));
  for (let row = 32; row < 40; row++) await site.label(row, row % 2);
  for (const { card, train, test } of [before, await site.train()]) {
    const request = { dataset: `${card.dataset}@${card.version}`, study: 'pilot', kind: 'train' } as const;
    const { byPosition } = await (await datasetAccess(site.data, Date.now)(request)).rowOrigins();
    const texts = new Map((await site.rows()).map(({ id, source }) => [id, source.first]));
    const examples = [...train, ...test];
    expect(examples.length).toBeGreaterThanOrEqual(25);
    expect(examples.map(({ row }) => texts.get(byPosition.get(row)?.id ?? null))).toEqual(
      examples.map(({ first }) => first),
    );
  }
});
