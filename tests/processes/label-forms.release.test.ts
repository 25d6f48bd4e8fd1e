// Label forms that were once misread, through `train`, `import`, the import service behind the wizard, and a real study.

import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { createDataService } from '../../src-enclave/programs/desktop/data/data-service.ts';
import type { ImportAnswers } from '../../src-enclave/common/schemas/datasets/import-steps.ts';
import { importViewSchema, type ImportView } from '../../src-enclave/common/schemas/datasets/import-view.ts';
import { openDoubts } from '../../src-enclave/common/schemas/datasets/plausibility.ts';
import { noKeystore } from '../../src-enclave/security/storage/keystore.ts';
import { cliHere, runHere } from '../support/cli-here.ts';
import { runRealStudy } from '../support/real-study.ts';
import { modelsInTest, passphrase, prepareStore, questionAnswers, writePassphrase } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { wordsOf } from '../support/command-words.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-label-forms-'));
const store = join(folder, 'store');
const fixture = (name: string): string => resolve(import.meta.dirname, '../fixtures/label-forms', name);

beforeAll(async () => {
  await writeTinyModel(join(folder, 'tiny'));
  prepareStore(store);
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Counts the texts that mention each finding, which is how often its label must be read. */
function mentions(file: string, findings: Readonly<Record<string, RegExp>>): Record<string, number> {
  const texts = readFileSync(fixture(file), 'utf8').match(/(?:Visit|Stay|Film) \d+:[^.]*\./g) ?? [];
  return Object.fromEntries(
    Object.entries(findings).map(([label, pattern]) => [label, texts.filter((text) => pattern.test(text)).length]),
  );
}

const four = { anaemia: /anaemia/, asthma: /asthma/, gout: /gout/, migraine: /migraine/ };
const names = ['asthma', 'gout', 'anaemia', 'migraine'];
const findings = { report: 'text', has_oedema: 'answer', has_pneumonia: 'answer', has_fracture: 'answer' } as const;

type Case = {
  readonly file: string;
  readonly flags: string;
  readonly fields: NonNullable<ImportAnswers['fields']>;
  readonly labels: Readonly<Record<string, RegExp>>;
};

const cases: readonly Case[] = [
  ...['doccano.csv', 'label-studio.csv'].map((file): Case => ({
    file,
    flags: '--text text --label label',
    fields: { columns: { text: 'text', label: 'answer' } },
    labels: four,
  })),
  {
    file: 'notes.jsonl',
    flags: `--text text --label labels --labels ${names.join()}`,
    fields: { columns: { text: 'text', labels: 'answer' }, labelNames: names },
    labels: four,
  },
  {
    file: 'stays.csv',
    flags: '--text text --label codes',
    fields: { columns: { text: 'text', codes: 'answer' } },
    labels: { '250.0': /not stated/, '250.00': /type 2/, '401.9': /hypertension/ },
  },
  {
    file: 'reports.csv',
    flags: '--text report --label has_* --label-values -1=yes',
    fields: { columns: findings, labelValues: { '-1': 'yes' } },
    labels: { has_fracture: /rib fracture/, has_oedema: /: oedema/, has_pneumonia: /(?<!no )pneumonia/ },
  },
];

const train = async (file: string, flags: string) =>
  await runHere(
    ['train', '--data', fixture(file), ...wordsOf(`--model tiny --adapter head --epochs 1 --threads 1 ${flags}`)],
    folder,
  );

async function trainedLabels(file: string, flags: string): Promise<readonly string[]> {
  const { events, error } = await train(file, `--task multi-label ${flags}`);
  const last = events.at(-1);
  if (last?.kind !== 'result') throw new Error(JSON.stringify(error));
  return last.test?.byLabel?.map(({ label }) => label) ?? [];
}

const answersFor = (fields: Case['fields']): ImportAnswers =>
  questionAnswers({
    task: { task: 'multi-label', dataset: 'notes', title: 'Notes', noun: 'note', description: '', licence: '' },
    fields,
    permission: { when: 'later' },
  });
const counted = (labels: readonly { label: string; rows: number | null }[] | null = []) =>
  Object.fromEntries(labels?.map(({ label, rows }) => [label, rows]) ?? []);

const importing = async (path: string, ...flags: readonly string[]) =>
  await cliHere(['import', path, '--passphrase-file', writePassphrase(folder), ...flags], folder, store);

async function importedLabels(file: string, fields: Case['fields'], ...flags: readonly string[]) {
  writeFileSync(join(folder, 'answers.json'), JSON.stringify(answersFor(fields)));
  const { lines } = await importing(fixture(file), '--answers', 'answers.json', ...flags);
  const labels = z.array(z.object({ label: z.string(), rows: z.number().nullable() }));
  const { card } = z
    .object({ card: z.object({ statistics: z.object({ labels }) }).optional() })
    .parse(JSON.parse(lines.at(-1) ?? ''));
  return card === undefined ? lines.join() : counted(card.statistics.labels);
}

/** Answers the wizard's first pages once for each of `turns`, and returns the views after the rows were read. */
async function wizard(file: string, ...turns: readonly Case['fields'][]): Promise<readonly ImportView[]> {
  const dataRoot = temporaryFolder();
  prepareStore(dataRoot);
  const views: ImportView[] = [];
  const service = createDataService({
    dataRoot,
    keystore: noKeystore,
    emit: (_call, payload) => {
      const { data: view } = importViewSchema.safeParse(payload);
      if (view !== undefined && view.state !== 'working') views.push(view);
    },
    nowMs: Date.now,
    paths: [],
    ...modelsInTest,
    onTestRunImported: () => {},
  });
  try {
    const { vault, imports } = service.handlers;
    await vault.unlock({ passphrase });
    const { id } = await imports.begin({ path: fixture(file), isOwned: false });
    for (const [turn, fields] of turns.entries()) {
      const { task, minimise } = answersFor(fields);
      await imports.answer({ id, answers: { task, fields, minimise } });
      await vi.waitUntil(() => views.length > turn, { timeout: 60_000 });
    }
    return views;
  } finally {
    await service.end();
  }
}

it.each(cases)('reads $file in train, import and the wizard', async ({ file, flags, fields, labels }) => {
  expect((await trainedLabels(file, flags)).toSorted()).toEqual(Object.keys(labels));
  expect(await importedLabels(file, fields)).toEqual(mentions(file, labels));
  const [view] = await wizard(file, fields);
  expect(counted(view?.facts.reading?.labels)).toEqual(mentions(file, labels));
});

it('asks what -1 means before anything is trained or imported', async () => {
  const { error } = await train('reports.csv', '--task multi-label --text report --label has_*');
  expect(error).toMatchObject({
    code: 'data-invalid',
    message: expect.stringMatching(/^Line 2 .*"has_pneumonia".*"-1=…"/),
  });
  expect(await importedLabels('reports.csv', { columns: findings })).toContain('"label-values"');
  const certain = mentions('reports.csv', { has_pneumonia: /, pneumonia(?! not)/ });
  expect(await importedLabels('reports.csv', { columns: findings }, '--label-values', '-1=no')).toMatchObject(certain);
  const [asked, answered] = await wizard(
    'reports.csv',
    { columns: findings },
    { columns: findings, labelValues: { 'has_pneumonia:-1': 'skip' } },
  );
  const { rows = 0 } = mentions('reports.csv', { rows: /possible|not excluded|query/ });
  expect(asked).toMatchObject({
    step: 'minimise',
    facts: { reading: { labelValues: [{ column: 'has_pneumonia', value: '-1', rows }] } },
  });
  expect(answered).toMatchObject({ step: 'identifiers', facts: { reading: { rows: 60 - rows, withoutLabel: rows } } });
});

it('names the positions of vectors that have no names', async () => {
  const positions = ['label_1', 'label_2', 'label_3', 'label_4'];
  expect(await trainedLabels('notes.jsonl', '--text text --label labels')).toEqual(positions);
  const [view] = await wizard('notes.jsonl', { columns: { text: 'text', labels: 'answer' } });
  expect(view?.facts.source?.columns.at(-1)).toMatchObject({ positions: 4 });
  expect(Object.keys(counted(view?.facts.reading?.labels)).toSorted()).toEqual(positions);
});

it('suggests lists with one entry as the label of a classification', async () => {
  const suggested = { task: { task: 'classification' }, fields: { columns: { text: 'text', label: 'answer' } } };
  const { lines } = await importing(fixture('doccano.jsonl'), '--print-answers');
  expect(JSON.parse(lines.join(''))).toMatchObject(suggested);
  const [view] = await wizard('doccano.jsonl', { columns: { text: 'text', label: 'answer' } });
  expect(view?.suggestions).toMatchObject(suggested);
  const { error } = await train(
    'doccano.jsonl',
    '--task classification --text text --label label --labels lung,ortho --split 50/0/50',
  );
  expect(error).toBeNull();
});

it('matches E119 to E11.9 in a local run, and says so', async () => {
  const { events } = await train('cedar.csv', '--task multi-label --text text --label codes --labels E11.9,I10,J45.9');
  expect(JSON.stringify(events)).toContain('E119 → E11.9, J459 → J45.9');
  expect(JSON.stringify(events)).not.toContain('not among the selected labels');
});

it('counts E119 as E11.9 in evaluate and predict, and says so', async () => {
  const columns = '--text text --label codes';
  await train('cedar.csv', `--task multi-label ${columns} --labels E11.9,I10,J45.9 --out dotted`);
  const flags = ['--data', fixture('cedar.csv'), ...wordsOf(`${columns} --adapter dotted --threads 1`)];
  const evaluated = await runHere(['evaluate', ...flags, ...wordsOf('--task multi-label --part all')], folder);
  const { lines } = await cliHere(['predict', ...flags, '--out', 'dotted.csv'], folder, store);
  for (const output of [JSON.stringify(evaluated.events), lines.join('')]) expect(output).toContain('E119 → E11.9');
  const truly = readFileSync(fixture('cedar.csv'), 'utf8').match(/E119/g)?.length;
  expect(lines.join('')).toMatch(new RegExp(`"label":"E11.9","predicted":\\d+,"truly":${truly},`));
});

it('stops at a label that consists of two others until the reading is confirmed', async () => {
  const cells = ['lung^cancer', ...Array.from({ length: 39 }, (_, row) => ['lung', 'cancer', 'lung;cancer'][row % 3])];
  const path = join(folder, 'joined.csv');
  writeFileSync(
    path,
    ['text,codes', ...cells.map((cell, row) => `Bed ${row} has ${cell?.replace(';', ' or ')}.,${cell}`)].join('\n'),
  );
  const [flags, fields] = ['--text text --label codes', { columns: { text: 'text', codes: 'answer' } }] as const;
  expect((await train(path, `--task multi-label ${flags}`)).error?.message).toMatch(/line 2, .*--confirm-reading/);
  expect((await train(path, `--task multi-label ${flags} --confirm-reading`)).error).toBeNull();
  expect(await importedLabels(path, fields)).toContain('reading-unconfirmed');
  expect(await importedLabels(path, fields, '--confirm-reading')).toHaveProperty(['lung^cancer']);
  const [view] = await wizard(path, fields);
  expect(view && openDoubts(view)).toMatchObject([{ code: 'label-joined', args: { line: 2 } }]);
});

async function study(file: string, recipe: string, flags: string) {
  const own = temporaryFolder();
  copyFileSync(fixture(file), join(own, file));
  return await runRealStudy({
    folder: own,
    study: [
      '--model',
      join(folder, 'tiny'),
      ...wordsOf(`${recipe} --licence none --max-tokens 16 --rounds 1 --epochs 1`),
    ],
    hospitals: { cedar: wordsOf(`--data ${file} --text text --threads 1 ${flags}`) },
  });
}

it('stops a hospital whose codes lack the study’s dots, and trains with the suggested --map', async () => {
  const recipe = '--task multi-label --labels E11.9,I10,J45.9';
  const map = 'E119=E11.9,J459=J45.9';
  await expect(study('cedar.csv', recipe, '--label codes')).rejects.toThrow(
    new RegExp(`E119 \\(\\d+ rows\\).*--map \\\\"${map}\\\\"`),
  );
  expect((await study('cedar.csv', recipe, `--label codes --map ${map}`)).saved).toHaveLength(1);
});

it('does not guess what a hospital’s labels mean', async () => {
  await expect(study('stuerze.csv', '--task classification --labels no,yes', '--label label')).rejects.toThrow(
    'ja=…,nein=…',
  );
});
