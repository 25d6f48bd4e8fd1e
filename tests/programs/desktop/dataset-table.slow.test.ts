// A dataset's table, from the import of record IDs to the exported file.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, it, vi } from 'vitest';
import { z } from 'zod';
import type { TableExportFormat } from '../../../src-enclave/common/schemas/datasets/dataset-table.ts';
import type { ImportAnswer } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { noLabelFilter } from '../../../src-enclave/common/schemas/datasets/label-review.ts';
import type { Task } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { saveForm } from '../../../src-enclave/data/registry/reviewed-forms.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { predictTable } from '../../../src-enclave/workflows/runs/table/predict-table.ts';
import type { Guess, RowPredictor } from '../../../src-enclave/workflows/runs/table/row-predictor.ts';
import { clinicAnswers, writeClinicLetters } from '../../support/clinic-table.ts';
import { labelledService } from '../../support/label-service.ts';
import { importFile } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { hasDelirium, labellingAnswers, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

const [dataset, by] = ['letters', 'B. Reviewer'];

async function opened(
  letters: Parameters<typeof labelledService>[0] = { write: writeClinicLetters, answers: clinicAnswers },
) {
  const all = await labelledService(letters);
  const { data, labels, service } = all;
  return {
    ...all,
    exported: async (format: TableExportFormat = 'csv') => {
      const folder = temporaryFolder();
      const { fileName } = await labels.export({ dataset, folder, format, language: 'en', includesText: false });
      return parse<Record<string, string>>(readFileSync(join(folder, fileName)), { bom: true, columns: true });
    },
    predict: async (
      guess: (text: string) => readonly Guess[],
      { id = 'run', isTestRun = false, signal = new AbortController().signal } = {},
    ) => {
      const predictor: RowPredictor = {
        identity: id,
        chunkRows: 4,
        predict: async (rows) => await Promise.resolve(rows.map(({ text }) => guess(text))),
      };
      await predictTable(
        new DatasetTable(data, dataset, Date.now),
        predictor,
        { id, from: 'run', isTestRun },
        { signal, isUnseen: () => true, onProgress: () => {} },
      );
    },
    withdraw: async (key: string) =>
      await service.handlers.withdrawals.withdraw({
        request: { scope: 'list', keys: [key], dataset: null },
        hospital: 'North',
      }),
    stored: (table: string) =>
      data.vault.database
        .all(`select value from ${table}`, [], z.object({ value: z.string() }))
        .map(({ value }) => value),
  };
}

const always23 = (): readonly Guess[] => [23, true, 'left'].map((value) => ({ value, isConfident: true }));

it('counts the rows that need a review as the table does, without logging them as shown', async () => {
  const { labels, service, predict } = await opened();
  await predict(always23);
  const { datasets, audit } = service.handlers;
  const newestEntry = async () => await audit.entries({ before: null, most: 1 });
  const before = await newestEntry();
  const count = await datasets.toReview({ dataset });
  expect(await newestEntry()).toEqual(before);
  expect(count).toBeGreaterThan(0);
  expect(await labels.page({ dataset, filter: noLabelFilter, page: 0 })).toMatchObject({ toReview: count });
});

it('reads the rows once if a table is opened while it is counted, and again after a withdrawal', async () => {
  const { data, labels, service, withdraw } = await opened();
  const { toReview } = service.handlers.datasets;
  const firstPage = async () => await labels.page({ dataset, filter: noLabelFilter, page: 0 });
  const rows = vi.spyOn(data.datasets, 'rows');
  const [, { total }] = await Promise.all([toReview({ dataset }), firstPage()]);
  expect(rows).toHaveBeenCalledOnce();
  await toReview({ dataset });
  await toReview({ dataset });
  expect(rows).toHaveBeenCalledTimes(2);
  await withdraw('p0');
  expect((await firstPage()).total).toBe(total - 2);
});

it('exports a value that was corrected from 23 to 11 with its record ID, also after a withdrawal', async () => {
  const { data, labels, service, predict, exported, withdraw } = await opened();
  await predict(always23);
  const entries = [
    { name: 'lvef', entry: '11' },
    { name: 'fever', entry: '' },
    { name: 'side', entry: 'left' },
  ];
  await saveForm(data, { dataset, version: 1, row: 35, by, entries }, Date.now());
  const expectCorrected = async (): Promise<void> => {
    expect((await exported()).slice(-5, -3)).toMatchObject([
      { note_id: 'N-35', lvef: '11', fever: '', 'lvef (prediction)': '23', status: 'labelled', annotator: by },
      { note_id: 'N-36', lvef: '23', fever: 'yes', status: 'needs review' },
    ]);
    expect((await exported('redcap')).at(-1)).toEqual({ note_id: 'N-35', lvef: '11', fever: '', side: 'left' });
  };
  await expectCorrected();
  await withdraw('p0');
  await service.handlers.labelling.keep({ dataset });
  await expectCorrected();
  await predict(always23);
  await expectCorrected();
  expect(await labels.page({ dataset, filter: { ...noLabelFilter, isToReview: true }, page: 0 })).toMatchObject({
    version: 2,
    total: 38,
    matches: 9,
  });
});

it('keeps record IDs encrypted and out of the rows, and deletes them with their patient or dataset', async () => {
  const path = join(temporaryFolder(), 'letters.csv');
  writeClinicLetters(path);
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll('N-', 'RECORD-'));
  const { home, data, card, predict, exported, withdraw, stored } = await opened({
    write: (to) => writeFileSync(to, readFileSync(path)),
    answers: clinicAnswers,
  });
  await predict(always23);
  await exported();
  for await (const row of data.datasets.rows(card)) expect(JSON.stringify(row)).not.toContain('RECORD-');
  const files = readdirSync(home, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  expect(files.filter(({ parentPath, name }) => readFileSync(join(parentPath, name)).includes('RECORD-'))).toEqual([]);
  const predictions = stored('row_prediction').length;
  await withdraw('p19');
  expect([stored('row_id').length, stored('row_prediction').length]).toEqual([38, predictions - 2]);
  expect(stored('row_detail')).toHaveLength(predictions - 2);
  await importFile(data, path, clinicAnswers);
  expect(stored('row_id')).not.toContain('RECORD-39');
  expect((await exported())[0]).not.toHaveProperty('lvef (prediction)');
  data.datasets.remove(dataset);
  expect([...stored('row_id'), ...stored('row_prediction'), ...stored('row_detail')]).toEqual([]);
});

it('accepts only the confident predictions of a label that was reliable on the test set, and lets a person overrule them', async () => {
  const answers = labellingAnswers();
  const { data, labels, predict, exported } = await opened({
    write: (path) => {
      writeUnlabelledLetters(path, 150);
      writeFileSync(
        path,
        readFileSync(path, 'utf8')
          .split('\n')
          .map((line, at) => `${at === 0 ? 'Note ID' : `00${at}`},${line}`)
          .join('\n'),
      );
    },
    answers: {
      ...answers,
      fields: { columns: {}, ...answers.fields, recordId: 'Note ID' },
      split: { split: { kind: 'ratio', train: 0.5, validation: 0, test: 0.5, seed: 1 }, duplicates: 'one-side' },
    },
  });
  data.vault.database.run('delete from given_label where row < 3');
  const statuses = async () => (await exported()).slice(0, 3).map(({ status }) => status);
  await predict(() => [{ value: 'no', isConfident: true }], { id: 'overconfident' });
  expect(await statuses()).toEqual(['needs review', 'needs review', 'needs review']);
  // This model is always right, but the test set has too few positives to show that for "yes".
  const right = (text: string) => [{ value: hasDelirium(text) ? 'yes' : 'no', isConfident: !text.includes('50.2 kg') }];
  await predict(right, { isTestRun: true });
  expect(await statuses()).toEqual(['needs review', 'predicted', 'needs review']);
  expect((await exported('redcap'))[0]).toEqual({ note_id: '004', label: '1' });
  await predict(right);
  expect((await exported('redcap'))[0]).toEqual({ note_id: '002', label: '0' });
  await labels.decide({ dataset, row: 1, labels: [0], by, resolves: false });
  expect((await exported())[1]).toMatchObject({
    'Note ID': '002',
    label: 'yes',
    'label (prediction)': 'no',
    annotator: by,
  });
  expect((await exported('redcap'))[0]).toEqual({ note_id: '002', label: '1' });
});

it('exports both probabilities of a prediction that release 0.3.0 stored, and says why a row has no prediction', async () => {
  const { data, exported } = await opened({});
  data.vault.database.run('delete from given_label where row < 2');
  const table = new DatasetTable(data, dataset, Date.now);
  const { first: tooLong } = await table.get(1);
  const predictor: RowPredictor = {
    identity: 'run',
    chunkRows: 4,
    labels: ['no', 'yes'],
    predict: async (rows, _signal, onDetails) => {
      for (const { text } of rows)
        onDetails?.(text === tooLong ? { notes: ['too-long'] } : { notes: ['truncated'], probabilities: [0.8, 0.2] });
      const guesses = [{ value: 'no', confidence: 0.8, isConfident: false }];
      return await Promise.resolve(rows.map(({ text }) => (text === tooLong ? null : guesses)));
    },
  };
  const watching = { signal: new AbortController().signal, isUnseen: () => true, onProgress: () => {} };
  await predictTable(table, predictor, { id: 'run', from: 'run', isTestRun: false }, watching);
  const probabilities = { 'p(no)': '0.8', 'p(yes)': '0.2' };
  const [read, unread] = await exported();
  expect(read).toMatchObject({ ...probabilities, note: 'only the beginning was read' });
  expect(read).not.toHaveProperty('passage');
  expect(unread).toMatchObject({ 'p(yes)': '', note: 'not answered: longer than the model can read' });
  data.vault.database.run('delete from row_detail');
  data.vault.database.run("update table_model set body = json_remove(body, '$.labels')");
  expect((await exported())[0]).toMatchObject({ ...probabilities, note: expect.stringContaining('predict again') });
});

it('resumes stopped predictions without repeating the stored rows', async () => {
  const { predict, exported } = await opened();
  const stop = new AbortController();
  let calls = 0;
  const guess = (text: string) => {
    if (text.startsWith('LVEF was 50%') && ++calls === 1) stop.abort();
    return always23();
  };
  const empty = async () => (await exported()).filter(({ status }) => status === 'no value').length;
  await expect(predict(guess, { signal: stop.signal })).rejects.toMatchObject({ code: 'cancelled' });
  expect(await empty()).toBe(6);
  await predict(guess);
  expect([await empty(), calls]).toEqual([0, 1]);
});

it('refuses a text as the record ID, and a REDCap file whose IDs are missing or repeated', async () => {
  const withId = async (recordId?: string) =>
    await opened({
      write: writeClinicLetters,
      answers: { ...clinicAnswers, fields: { columns: {}, ...clinicAnswers.fields, recordId } },
    });
  await expect(withId('letter')).rejects.toThrow('cannot be the record ID');
  await expect(withId('absent')).rejects.toThrow('unknown-column');
  await expect((await withId()).exported('redcap')).rejects.toThrow('imported without them');
  await expect((await withId('patient')).exported('redcap')).rejects.toThrow('rows 1 and 2');
});

it.each<[Task, ImportAnswer<'fields'>['columns'], string | undefined]>([
  ['generation', { reply: 'answer' }, 'Take 0 tablets.'],
  ['spans', { spans: 'answer' }, 'DRUG: Aspirin'],
  ['pretraining', {}, undefined],
])('lists and exports the task %s, and withholds its texts while it is unsigned', async (task, columns, value) => {
  const spans = [{ start: 0, end: 7, label: 'DRUG' }];
  const rows = Array.from({ length: 30 }, (_, id) =>
    JSON.stringify({ id, text: `Aspirin at ${60 + id} kg`, reply: `Take ${id} tablets.`, spans }),
  );
  const { data, exported } = await opened();
  const path = join(temporaryFolder(), 'notes.jsonl');
  writeFileSync(path, rows.join('\n'));
  const card = await importFile(data, path, {
    ...labellingAnswers(),
    permission: clinicAnswers.permission,
    task: { task, dataset, title: 'Notes', noun: 'note', description: '', licence: '' },
    fields: { columns: { text: 'text', ...columns }, recordId: 'id' },
  });
  expect((await exported())[0]).toEqual({ id: '0', row: '1', value, set: expect.any(String), status: 'imported' });
  data.datasets.register({ ...card, version: 3, signatures: [] }, 'ready');
  expect((await exported())[0]).not.toHaveProperty('value');
});
