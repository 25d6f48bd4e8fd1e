// What the table says about skipped, accepted and overruled letters, and what becomes of a value that was begun and not saved.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it } from 'vitest';
import { noLabelFilter } from '../../../src-enclave/common/schemas/datasets/label-review.ts';
import { earlierValues, restoreValues } from '../../../src-enclave/data/registry/versions/restore-values.ts';
import { GivenLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import { LabelList, listed } from '../../../src-enclave/data/registry/label-list.ts';
import { cellsSchema } from '../../../src-enclave/data/registry/row-values.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { redcapLines } from '../../../src-enclave/workflows/runs/table/redcap-lines.ts';
import { growingDataset, labelledInApp, letters, type Letter } from '../../support/growing-dataset.ts';
import { predictAll } from '../../support/predicted-table.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const dataset = 'letters';
const by = 'Dr Ash';
const columns = ['note_id', 'patient', 'note'];
const side = (start: number, end: number) => [{ start, end, label: 'side' }];
const hips = (from: number, to: number, change: Letter = {}): Letter[] =>
  letters(from, to, change).map((row) => ({ ...row, note: `left quillfeather hip ${row['note']}` }));

type Site = Awaited<ReturnType<typeof growingDataset>>;

async function exported({ labels }: Site, format: 'csv' | 'redcap'): Promise<Record<string, string>[]> {
  const folder = temporaryFolder();
  const { fileName } = await labels.export({ dataset, folder, format, language: 'en', includesText: false });
  return parse<Record<string, string>>(readFileSync(join(folder, fileName)), { bom: true, columns: true });
}

it('exports a skipped letter without a value, and calls its first value labelled', async () => {
  const site = await growingDataset({ fields: labelledInApp });
  const { data, labels } = site;
  const { row = 0, source } = (await site.rows()).find(({ part }) => part === 'train') ?? {};
  const skip = { row, state: 'skipped', by: 'Dr Birch', isProposed: false } as const;
  new GivenLabels(data.vault, { dataset, version: 1 }).put({ ...skip, labels: [] }, source?.person ?? null, 1);
  await predictAll(data, 'north');
  expect((await exported(site, 'csv'))[row]).toMatchObject({
    label: '',
    'label (prediction)': 'north',
    status: 'skipped',
  });
  await labels.correct({ dataset, row, by, value: { labels: [0] } });
  expect((await exported(site, 'csv'))[row]).toMatchObject({ label: 'north', status: 'labelled', annotator: by });
});

const entered = (entry: string) => ({ entries: [{ name: 'ward', entry }] });

it.each([
  ['classification', {}, 'north', { labels: [0] }, { labels: [1] }],
  ['multi-label', {}, 'north; south', { labels: [1, 0] }, { labels: [] }],
  ['spans', { ward: JSON.stringify(side(0, 4)) }, 'side: left', side(0, 4), side(18, 21)],
  ['generation', {}, 'Rest.', 'Rest.', 'Walk.'],
  ['fields', {}, 'north', entered('north'), entered('')],
] as const)('tells an accepted from a replaced value in the task %s', async (task, change, predicted, same, other) => {
  const site = await growingDataset({ task, rows: hips(0, 30, change) });
  await site.add(hips(30, 50), { columns });
  await predictAll(site.data, predicted);
  const added = (await site.rows()).slice(30);
  const [first = 0, second = 0] = added.flatMap(({ row, part }) => (part === 'train' ? row : []));
  const saved = async (row: number, value: unknown) => {
    await site.labels.correct({ dataset, row, by, value: JSON.parse(JSON.stringify(value)) });
    return await site.labels.text({ dataset, row });
  };
  expect(await saved(first, same)).toMatchObject({ status: 'labelled', history: [] });
  expect(await saved(second, other)).toMatchObject({
    status: 'corrected',
    history: [{ values: [predicted], isPrediction: true }],
  });
  await site.labels.undo({ dataset, row: second });
  expect(await saved(second, same)).toMatchObject({ status: 'labelled' });
  expect(await saved(0, other)).toMatchObject({ status: task === 'classification' ? 'imported' : 'corrected' });
  // Nobody has seen the prediction of a test row, so nobody has overruled it.
  expect(await saved(added.find(({ part }) => part === 'test')?.row ?? 0, other)).toMatchObject({ status: 'labelled' });
});

it('keeps unsaved entities through a redaction and an added file, until the letter is saved or withdrawn', async () => {
  const site = await growingDataset({ task: 'spans', rows: hips(0, 30, { ward: JSON.stringify(side(0, 4)) }) });
  const { labels, data } = site;
  for (const row of [0, 1]) await labels.draft({ dataset, row, value: side(18, 21) });
  await labels.redact({ dataset, row: 0, field: 'first', start: 5, end: 17 });
  await site.add(hips(30, 35), { columns });
  const opened = await labels.text({ dataset, row: 0 });
  expect(opened).toMatchObject({ human: ['side: left'], draftValue: side(12, 15) });
  expect(opened.first.slice(12, 15)).toBe('hip');

  await labels.correct({ dataset, row: 0, by, value: [] });
  expect((await labels.text({ dataset, row: 0 })).draftValue).toBeUndefined();
  await site.withdraw('002');
  expect(data.vault.database.all('select row from form_draft', [], cellsSchema)).toEqual([]);
});

it('copies unsaved labels to the same letter of a newly imported version', async () => {
  const { labels, data, importRows } = await growingDataset({ task: 'multi-label' });
  await labels.draft({ dataset, row: 3, value: { labels: [0, 1] } });
  await importRows(letters(1, 32));
  await restoreValues(data, dataset, Date.now());
  expect(await labels.text({ dataset, row: 2 })).toMatchObject({ id: '0003', draftValue: { labels: [0, 1] } });
  expect(await earlierValues(data, dataset, Date.now())).toMatchObject({ copied: 0, left: [] });
});

it('redacts an unsaved response', async () => {
  const { labels } = await growingDataset({ task: 'generation', rows: hips(0, 30) });
  await labels.draft({ dataset, row: 3, value: 'Ask Quillfeather.' });
  await labels.redact({ dataset, row: 0, field: 'first', start: 5, end: 17 });
  expect((await labels.text({ dataset, row: 3 })).draftValue).toBe('Ask [NAME].');
});

it('sends no placeholder of a redacted value to REDCap', async () => {
  const site = await growingDataset();
  const fields = [{ name: 'drug', type: 'text' } as const, { name: 'fever', type: 'boolean' } as const];
  await site.add(hips(30, 31));
  await site.labels.ask({ dataset, question: { title: 'Drugs', task: 'fields', form: { fields } } });
  const entries = Object.entries({ drug: 'quillfeather', fever: 'true' }).map(([name, entry]) => ({ name, entry }));
  await site.labels.correct({ dataset: 'drugs', row: 30, by, value: { entries } });
  await site.labels.redact({ dataset, row: 30, field: 'first', start: 5, end: 17 });
  const table = new DatasetTable(site.data, 'drugs', Date.now);
  const { value } = await redcapLines(table, [0, 1]).linesOf(table.rows()).next();
  expect(value?.text.replaceAll('"', '').trim()).toBe('0030,,1');
});

it('names the file of an added row, because row numbers repeat between files', async () => {
  const site = await growingDataset();
  await site.add(letters(30, 35));
  const { rows } = await site.labels.page({ dataset, filter: { ...noLabelFilter, file: 2 }, page: 0 });
  expect(rows[0]).toMatchObject({ sourceRow: 1, fileName: 'letters.csv' });
  const list = await LabelList.open(site.data, dataset, Date.now());
  expect(listed(list.get(0))).toMatchObject({ sourceRow: 1, fileName: undefined });
  expect(listed(list.get(30))).toMatchObject({ id: '0030', sourceRow: 1, fileName: 'letters.csv' });
});
