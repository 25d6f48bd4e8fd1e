// Tests that a file in which patients have refused stops an import or an addition, and that a plain file gives a warning.

import { parquetWriteBuffer } from 'hyparquet-writer';
import { expect, it } from 'vitest';
import { isRefusal } from '../../../src-enclave/common/schemas/datasets/refusals.ts';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import { readRows } from '../../../src-enclave/data/rows/task-rows.ts';
import { fhirFields, fhirLetter, fhirLetters, jsonLinesFile } from '../../support/fhir-letters.ts';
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
)('stops an import and an addition of %s, and warns on the plain file', async (_, file) => {
  const site = await growingDataset();
  const path = file();
  const { id, step, problems } = await site.beginSecond(path);
  expect([step, problems.filter(isRefusal)]).toMatchObject(['minimise', [refusal]]);
  await expect(site.data.imports.sign(id)).rejects.toThrow('consent-refused');
  await expect(site.labels.planAddition({ dataset: 'letters', path })).rejects.toThrow(/“consent”.*in the file: 3/);
  const columns = { first: 'note', second: null, outcome: 'ward', person: 'patient' };
  const { notes } = await readRows({ path, task: 'classification', seed: 1 }, columns, null, {});
  expect(notes.filter(({ code }) => code.startsWith('consent'))).toMatchObject([refusal]);
});

it('continues once the patients are withdrawn', async () => {
  const site = await growingDataset({ rows: letters(0, 30, { consent: 'yes', consent_to_surgery: 'no' }) });
  const { id, answers } = await site.beginSecond(letterFile(rows));
  const withoutLetter = [letter(0, { note: '', consent: 'withdrawn' }), letter(30, { consent: 'yes' })];
  await expect(site.add(withoutLetter)).rejects.toThrow('stay in use until you withdraw them: 1');
  for (const patient of ['1', '002']) await site.withdraw(patient);
  expect(await site.add(rows)).toMatchObject({ added: 10, leftOut: { withdrawn: 3 } });
  await site.data.imports.answer(id, 'fields', answers.fields);
  await site.data.imports.sign(id);
  expect((await datasetView('second', site.data)).withdrawn).toBe(2);
});

it('accepts a label about consent, and a column that the steward has explained', async () => {
  for (const fields of [
    { notConsent: ['consent'] },
    { columns: { patient: 'person', note: 'text', consent: 'answer' } as const },
  ]) {
    const site = await growingDataset({ rows, fields });
    const { notes } = await site.add([letter(41, { consent: 'no', Einwilligung: 'offen' })]);
    expect(notes).toMatchObject([{ code: 'consent-unclear', args: { column: 'Einwilligung', rows: 1 } }]);
    expect(await site.rows()).toHaveLength(42);
  }
});

it('stops at a FHIR denial and at a restricted document', async () => {
  const site = await growingDataset();
  const denial = {
    resourceType: 'Consent',
    status: 'active',
    patient: { reference: 'Patient/p3' },
    provision: { type: 'deny' },
  };
  const restricted = fhirLetter(20, { securityLabel: [{ coding: [{ code: 'R' }] }] });
  const begin = async (...more: readonly object[]) =>
    await site.beginSecond(jsonLinesFile([...fhirLetters(20), ...more]), { fields: fhirFields });
  expect((await begin(denial, restricted)).problems.filter(isRefusal)).toMatchObject([
    { code: 'consent-refused', args: { rows: 1 } },
    { code: 'rows-restricted', args: { rows: 1 } },
  ]);
  await site.data.imports.sign((await begin()).id);
  const path = jsonLinesFile([fhirLetter(21), denial]);
  await expect(site.labels.planAddition({ dataset: 'second', path })).rejects.toThrow('until you withdraw them: 1');
});
