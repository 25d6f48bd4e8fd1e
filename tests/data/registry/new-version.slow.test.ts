// A new import keeps what people entered. `importFile` only registers a version, so it leaves the values behind as release 0.3.0 did.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { labellingSplit } from '../../../src-enclave/common/schemas/datasets/labelling.ts';
import { FormDrafts } from '../../../src-enclave/data/registry/form-drafts.ts';
import { draftForm, keepForms, saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { DatasetTable, type JoinedRow } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { formsForVersion } from '../../../src-renderer/features/data/version-import.ts';
import { formsOf } from '../../../src-renderer/features/dataset-import/import-forms.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import { filledLetters } from '../../support/filled-forms.ts';
import { labelledService, serviceIn } from '../../support/label-service.ts';
import { importFile, questionAnswers, writePassphrase } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labellingAnswers, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

const dataset = 'letters';
const by = 'J. Lindqvist';
const nothing = { copied: 0, moved: 0, left: [] };
const letters = filledLetters(75).map(({ text }, at) => ({
  note_id: `E-${at}`,
  patient: `p${at}`,
  letter: `LVEF was ${10 + at}%. ${text}`,
}));
const october = letters.slice(0, 60);
const november = letters.toReversed();
const lvef = { type: 'integer', unit: '%' };
const smoker = { type: 'boolean' };
const schemaOf = (properties: object) => ({ name: 'form.json', text: JSON.stringify({ properties }) });

function answersWith(fields: Partial<ImportAnswers['fields']> = {}, seed = 1): ImportAnswers {
  return questionAnswers({
    task: { task: 'fields', dataset, title: 'Echo', noun: 'letter', description: '', licence: '' },
    fields: {
      columns: { patient: 'person', letter: 'text' },
      recordId: 'note_id',
      schema: schemaOf({ lvef, smoker }),
      ...fields,
    },
    permission: { when: 'later' },
    split: { split: { ...labellingSplit, seed }, duplicates: 'one-side' },
  });
}

function fileOf(rows: readonly object[]): string {
  const path = join(temporaryFolder(), 'echo.jsonl');
  writeFileSync(path, rows.map((row) => JSON.stringify(row)).join('\n'));
  return path;
}

async function rowsOf(data: DatasetTable['data'], version: number | null = null): Promise<JoinedRow[]> {
  const rows: JoinedRow[] = [];
  for await (const row of new DatasetTable(data, dataset, Date.now, version).rows()) rows.push(row);
  return rows;
}

/** The values of the forms from `start` up to `end`, by record ID. */
const forms = (start: number, end: number) =>
  Object.fromEntries(letters.map(({ note_id: id }, at) => [id, [10 + at, at % 2 === 0]] as const).slice(start, end));

/** Imports the rows as version 1, and saves the first forms as version 2. */
async function filled(count: number, rows: readonly object[] = october, answers = answersWith()) {
  const opened = await serviceIn(temporaryFolder());
  const { data, service } = opened;
  const newest = () => data.datasets.version(dataset, null).card;
  const save = async (row: number, value: number) => {
    const entries = [
      { name: 'lvef', entry: String(value) },
      { name: 'smoker', entry: String(value % 2 === 0) },
    ];
    await saveForm(data, { dataset, version: newest().version, row, by, entries }, Date.now());
  };
  await importFile(data, fileOf(rows), answers);
  for (let row = 0; row < count; row++) await save(row, 10 + row);
  await keepForms(data, dataset, Date.now());
  return {
    ...opened,
    newest,
    save,
    entered: async (version: number | null = null) =>
      Object.fromEntries(
        (await rowsOf(data, version)).filter((row) => row.by === by).map(({ id, human }) => [id ?? '', human] as const),
      ),
    reimport: async (next: readonly object[], changed = answers) => {
      await importFile(data, fileOf(next), changed);
      return await opened.labels.restore({ dataset });
    },
    withdraw: async (...keys: string[]) =>
      await service.handlers.withdrawals.withdraw({
        request: { scope: 'list', keys, dataset: null },
        hospital: 'North',
      }),
  };
}

it('keeps the fields, 20 forms, a draft and every set when the wizard imports 15 more letters in another order', async () => {
  const { data, service, labels, newest, entered } = await filled(20);
  const entries = [{ name: 'lvef', entry: '4' }];
  await draftForm(data, { dataset, version: 2, row: 30, entries }, Date.now());
  const card = newest();
  const { imports } = service.handlers;
  const begun = await imports.begin({ path: fileOf(november), isOwned: false });
  const { task, fields, split } = formsForVersion(formsOf(begun, ''), { card }, ['note_id', 'patient', 'letter']);
  await imports.answer({ id: begun.id, answers: { ...answersWith(), task, fields, split } });
  await imports.sign({ id: begun.id });
  await vi.waitUntil(() => newest().version === 4, { timeout: 60_000 });
  expect(await entered()).toEqual(forms(0, 20));
  expect(newest()).toMatchObject({
    title: 'Echo',
    form: card.form,
    reviewed: { of: 3, forms: 20 },
    rows: { train: 56, test: 19 },
  });
  const sets = async (version: number) =>
    Object.fromEntries((await rowsOf(data, version)).map(({ id, part }) => [id ?? '', part] as const));
  expect(await sets(4)).toMatchObject(await sets(2));
  expect([...new FormDrafts(data.vault, newest()).all()]).toEqual([[44, entries]]);
  expect(await labels.earlier({ dataset })).toEqual(nothing);
});

it('restores hidden forms, but neither over a newer form nor for a withdrawn patient', async () => {
  const { data, labels, save, entered, withdraw, reimport } = await filled(6);
  await importFile(data, fileOf(november), answersWith({}, 2));
  await withdraw('p0');
  await save(73, 88);
  const offer = await labels.earlier({ dataset });
  expect(offer).toMatchObject({ copied: 4, left: [] });
  expect(await entered()).toEqual({ 'E-1': [88, true] });
  expect(await labels.ofVersion({ dataset, version: 1 })).toMatchObject({
    card: { version: 2 },
    summary: { withholdsTexts: true },
  });
  expect(await entered(1)).toEqual(forms(1, 6));
  expect(await labels.restore({ dataset })).toEqual(offer);
  expect(await labels.restore({ dataset })).toEqual(nothing);
  await withdraw('p2');
  expect(await reimport(october, answersWith({}, 2))).toEqual({ ...nothing, copied: 4 });
  expect(await entered()).toEqual({ ...forms(3, 6), 'E-1': [88, true] });
  data.datasets.remove(dataset);
  expect(await reimport(october)).toEqual(nothing);
  await expect(entered(2)).rejects.toMatchObject({ code: 'not-permitted' });
});

it('copies no value to a changed ID, patient or text, and restores it when its record returns', async () => {
  const { reimport, entered } = await filled(6);
  const changes = [
    { note_id: 'E-1' },
    { note_id: 'E-0' },
    { patient: 'p99' },
    { letter: 'The LVEF was revised to 55%.' },
  ];
  const changed = october.map((row, at) => ({ ...row, ...changes[at] }));
  expect(await reimport(changed)).toMatchObject({ copied: 2, left: [{ version: 2, reason: 'unmatched', rows: 4 }] });
  expect(await entered()).toEqual(forms(4, 6));
  await reimport(november);
  expect(await entered()).toEqual(forms(0, 6));
});

it('matches by text without IDs, unless two texts are the same after redaction', async () => {
  const twins = ['anna', 'bert'].map((name) => ({
    note_id: name,
    patient: name,
    letter: `The echo was sent to ${name}@example.org today.`,
  }));
  const rows = [...twins, ...october.slice(2)];
  const { reimport, entered, withdraw } = await filled(
    4,
    rows,
    answersWith({ columns: { letter: 'text' }, recordId: undefined }),
  );
  expect(await reimport(rows.toReversed(), answersWith())).toMatchObject({ left: [{ reason: 'ambiguous', rows: 2 }] });
  expect(await entered()).toEqual(forms(2, 4));
  await withdraw('p2');
  expect(await entered()).toEqual(forms(3, 4));
  await expect(entered(2)).rejects.toThrow('lacks the patient ID column');
});

it('neither reads a value in another unit nor calls a new field "not stated"', async () => {
  const { data, newest, reimport, entered } = await filled(1);
  const schema = schemaOf({ lvef: { ...lvef, unit: 'mL' }, smoker, fever: smoker });
  expect(await reimport(october, answersWith({ schema }))).toMatchObject({ left: [{ reason: 'redefined', rows: 1 }] });
  expect(await entered()).toEqual({});
  expect([...new FormDrafts(data.vault, newest()).all()]).toEqual([[0, [{ name: 'smoker', entry: 'true' }]]]);
});

it('keeps a correction while the file repeats the old value, and reports it if the file has a third one', async () => {
  const rows = october.map((row, at) => ({ ...row, lvef: at < 2 ? 80 : 10 + at, smoker: at % 2 === 0 }));
  const { data, reimport } = await filled(
    2,
    rows,
    answersWith({ columns: { letter: 'text', lvef: 'answer', smoker: 'answer' } }),
  );
  const changed = rows.map((row, at) => (at === 1 ? { ...row, lvef: 33 } : row));
  expect(await reimport(changed)).toMatchObject({ copied: 1, left: [{ reason: 'conflict', rows: 1 }] });
  expect((await rowsOf(data)).slice(0, 2).map(({ human }) => human?.[0])).toEqual([10, 33]);
});

it('copies labels by name with their corrections and second labels, but not to another question', async () => {
  const { data, service, labels } = await labelledService();
  await labels.decide({ dataset, row: 0, labels: [1], by, resolves: false });
  await labels.drawSample({ dataset, by: 'Second', rows: 4 });
  for (let { shown } = await labels.showSample({ dataset }); shown !== null;)
    ({ shown } = await labels.answerSample({ dataset, row: shown.row, state: 'given', labels: [0] }));
  await labels.finishSample({ dataset });
  await service.handlers.labelling.keep({ dataset });
  const state = async () => ({
    rows: (await rowsOf(data)).slice(0, 60).map((row) => [row.human, row.by, row.status, row.part]),
    agreement: (await labels.agreement({ dataset })).overall,
  });
  const before = await state();
  expect(before.rows[0]?.slice(0, 3)).toEqual([['no'], by, 'corrected']);
  const path = join(temporaryFolder(), 'more.csv');
  writeUnlabelledLetters(path, 76);
  await importFile(data, path, labellingAnswers('classification', { question: 'Gout?' }));
  expect(await labels.restore({ dataset })).toEqual({
    ...nothing,
    left: [{ version: 1, reason: 'redefined', rows: 60 }],
  });
  await importFile(data, path, labellingAnswers('classification', { labels: ['no', 'yes'] }));
  expect(await labels.restore({ dataset })).toEqual({ ...nothing, copied: 60 });
  expect(await state()).toEqual(before);
  expect(data.datasets.version(dataset, null).card.labelled).toMatchObject({ of: 4, without: 16 });
});

it('restores, imports and exports an earlier version on the command line', async () => {
  const { home, data, service } = await filled(3);
  await importFile(data, fileOf(november), answersWith());
  await service.end();
  const folder = temporaryFolder();
  const environment = { CLOISTER_PASSPHRASE_FILE: writePassphrase(folder) };
  const cloister = async (...words: string[]): Promise<string> => {
    const context = fakeContext({ dataRoot: home, environment });
    expect(await runProgram(words, context)).toBe(0);
    return context.stdout.text;
  };
  const exported = async (name: string) => {
    const out = join(folder, `${name}.csv`);
    await cloister('dataset', 'export', name, '--out', out);
    return readFileSync(out, 'utf8').match(/^E-\d+,\d+,\d+/gm);
  };
  expect(await cloister('dataset', 'restore', dataset)).toContain('to version 4 from earlier versions: 3.');
  const printed = await cloister('import', fileOf(letters.slice(1)), '--answers', fileOf([answersWith()]));
  expect(printed).toMatch(/to version 6 from earlier versions: 2\.\nwarning: .* only version 4 has: 1\./);
  expect(await exported(dataset)).toEqual(['E-1,1,11', 'E-2,2,12']);
  expect(await exported(`${dataset}@2`)).toEqual(['E-0,1,10', 'E-1,2,11', 'E-2,3,12']);
});
