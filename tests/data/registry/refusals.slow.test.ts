// Tests that a file in which patients have refused is imported and added only without them.

import { rmSync } from 'node:fs';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { expect, it } from 'vitest';
import { isRefusal } from '../../../src-enclave/common/schemas/datasets/refusals.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { loadChosenData } from '../../../src-enclave/workflows/runs/run-data.ts';
import { jsonLinesFile } from '../../support/fhir-letters.ts';
import { collect } from '../../support/collect.ts';
import { formattedWorkbook } from '../../support/formatted-workbook.ts';
import { growingDataset, letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { write } from '../readers/reading.ts';

/** Patients 001 and 002 refuse. The second letter of 001 does not say so. */
const rows = [...letters(0, 2, { consent: 'no' }), ...letters(2, 41, { consent: 'yes' })];
const headings = Object.keys(rows[0] ?? {});
const refusal = { code: 'consent-refused', args: { column: 'consent', rows: 3 } };

function redcapFile(): string {
  const empty = {
    patient: '',
    redcap_repeat_instrument: '',
    redcap_repeat_instance: '',
    note_id: '',
    note: '',
    ward: '',
    consent: '',
  };
  const records = letters(0, 30).flatMap(({ patient = '', ...cells }, at) => [
    { ...empty, patient, consent: at < 3 ? '0' : '1' },
    { ...empty, patient, redcap_repeat_instrument: 'letter', redcap_repeat_instance: '1', ...cells },
  ]);
  return letterFile([...records, { ...empty, patient: 'without letters', consent: '0' }]);
}

it.each(
  Object.entries({
    CSV: () => letterFile(rows),
    JSON: () => jsonLinesFile(rows),
    REDCap: redcapFile,
    Excel: () =>
      write(temporaryFolder(), 'a.xlsx', formattedWorkbook([headings, ...rows.map((row) => Object.values(row))])),
    Parquet() {
      const columnData = headings.map((name) => ({ name, data: rows.map((row) => row[name]) }));
      return write(temporaryFolder(), 'a.parquet', Buffer.from(parquetWriteBuffer({ columnData })));
    },
  }),
)('leaves the refused letters of %s out once the reading is confirmed, and of the plain file too', async (_, file) => {
  const site = await growingDataset();
  const path = file();
  const { id, step, problems, answers, facts } = await site.beginSecond(path);
  expect([step, problems.filter(isRefusal)]).toMatchObject(['minimise', [{ code: refusal.code }]]);
  expect(facts).toMatchObject({ reading: null, consent: { rows: { leftOut: 3 } } });
  await expect(site.data.imports.sign(id)).rejects.toThrow('consent-refused');
  await site.labels.planAddition({ dataset: 'letters', path });
  await expect(site.labels.add({ dataset: 'letters', replacesTexts: false })).rejects.toThrow('--accept-consent');
  await site.data.imports.answer(id, 'fields', { ...answers.fields, consent: { acceptsProposal: true } });
  expect((await site.data.imports.sign(id)).leftOut.withoutConsent).toBe(3);
  // The first dataset has the same letters, and so the same patients.
  expect(await site.rows()).toHaveLength(file === redcapFile ? 27 : 28);
  const given = { data: path, task: 'classification', text: 'note', label: 'ward' };
  const plain = await loadChosenData(parseTrainOptions(given, { cores: 1, storeRoot: '' }));
  // One refuser of the REDCap file has a row without a letter.
  expect(plain.leftOut).toEqual({ refused: file === redcapFile ? 4 : 3, withdrawn: 0 });
});

it('needs no confirmation if the patients are already withdrawn', async () => {
  const site = await growingDataset({ rows: letters(0, 30, { consent: 'yes', consent_to_surgery: 'no' }) });
  await expect(
    site.add([letter(0, { note: '', consent: 'withdrawn' }), letter(30, { consent: 'yes' })]),
  ).rejects.toThrow('“consent”');
  for (const patient of ['1', '002']) await site.withdraw(patient);
  expect(await site.add(rows)).toMatchObject({ added: 10, leftOut: { withdrawn: 3 } });
  const { id } = await site.beginSecond(letterFile(rows));
  expect((await site.data.imports.sign(id)).leftOut.withoutConsent).toBe(3);
});

it('neither shows nor counts a refused letter, nor stores one that is refused before signing', async () => {
  const site = await growingDataset();
  const { imports, datasets } = site.data;
  const columns = { patient: 'person', note: 'text', ward: 'answer' } as const;
  const path = letterFile(rows.with(0, letter(0, { consent: 'no', note: 'a private matter', ward: 'private' })));
  const { id, facts } = await site.beginSecond(path, { fields: { columns, consent: { acceptsProposal: true } } });
  const shown = [facts, await imports.firstRows(id), await imports.preview(id, columns), await imports.preview(id)];
  expect(JSON.stringify(shown)).not.toContain('private');
  await site.withdraw('003');
  const card = await imports.sign(id);
  expect(card).toMatchObject({
    labels: ['north', 'south'],
    leftOut: { withoutConsent: 4 },
    statistics: { people: 37 },
  });
  const stored = await collect(datasets.allRows(card));
  expect([stored.length, stored[0]?.sourceRow]).toEqual([37, 4]);
});

it('leaves out patients without a decision once individual consent is chosen, and signs without the source', async () => {
  const site = await growingDataset();
  const { imports } = site.data;
  const path = letterFile([...letters(0, 3, { consent: '' }), ...letters(3, 30, { consent: 'yes' })]);
  const { id, answers, facts } = await site.beginSecond(path);
  expect(facts.reading?.rows).toBe(30);
  await imports.answer(id, 'permission', { ...answers.permission, lawfulBasis: 'gdpr-consent' });
  await expect(imports.sign(id)).rejects.toThrow('consent-refused');
  await imports.answer(id, 'fields', { ...answers.fields, consent: { acceptsProposal: true, withoutDecision: 'use' } });
  await imports.work(id);
  rmSync(path);
  expect((await imports.sign(id)).leftOut.withoutConsent).toBe(3);
});

it('accepts a label about consent, and a column that the steward has explained', async () => {
  for (const fields of [
    { notConsent: ['consent'] },
    { columns: { patient: 'person', note: 'text', consent: 'answer' } as const },
  ]) {
    const site = await growingDataset({ rows, fields });
    const { notes } = await site.add([letter(41, { consent: 'no', Einwilligung: '' })]);
    expect(notes).toMatchObject([{ code: 'consent-unconfirmed', args: { column: 'Einwilligung' } }]);
    expect(await site.rows()).toHaveLength(42);
  }
});

it('remembers how to read the consent column if an earlier release stored no choices, and takes no path from the app', async () => {
  const site = await growingDataset();
  site.data.vault.database.run('delete from import_choices', []);
  const addition = { dataset: 'letters', path: letterFile(rows) };
  await expect(site.labels.planAddition({ ...addition, consent: { keepList: addition.path } })).rejects.toThrow(
    'from a path',
  );
  await site.labels.planAddition({ ...addition, consent: { acceptsProposal: true } });
  await site.labels.add({ dataset: 'letters', replacesTexts: false });
  await site.add([letter(2, { consent: 'no' })]);
  expect(await site.rows()).toHaveLength(37);
});
