// Tests the refusals that are not in a visible cell under a heading of consent, for an import, an added file and a plain file.

import { join } from 'node:path';
import { parquetWriteBuffer } from 'hyparquet-writer';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { planAddition } from '../../../src-enclave/data/registry/additions/plan-addition.ts';
import { commitAddition } from '../../../src-enclave/data/registry/additions/store-addition.ts';
import { knownRefusals } from '../../../src-enclave/data/registry/known-refusals.ts';
import { mayHoldRefusals } from '../../../src-enclave/data/registry/locked-refusals.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { checkFile } from '../../../src-enclave/workflows/runs/check-file.ts';
import { loadChosenData } from '../../../src-enclave/workflows/runs/run-data.ts';
import { csvFields, changingSite } from '../../support/changing-site.ts';
import { broadConsent, broadPolicy, fhirConsent } from '../../support/fhir-consents.ts';
import { fhirFields, fhirLetter, fhirLetters, jsonLinesFile } from '../../support/fhir-letters.ts';
import { formattedWorkbook } from '../../support/formatted-workbook.ts';
import { letter, letterFile, letters, type Letter } from '../../support/growing-dataset.ts';
import { importFile } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { workbook } from '../../support/zip-file.ts';
import { fieldsIn, write } from '../readers/reading.ts';

const accepted = { consent: { acceptsProposal: true } };

async function loadPlain(data: string, flags: Readonly<Record<string, string>> = {}) {
  const given = { data, task: 'classification', text: 'note', label: 'ward', ...flags };
  return await loadChosenData(parseTrainOptions(given, { cores: 1, storeRoot: '' }));
}

function filtered(shown: readonly Letter[], hidden: readonly Letter[], folder = temporaryFolder()): string {
  const rows = [...shown.map((row) => Object.values(row)), ...hidden.map((row) => ({ hidden: Object.values(row) }))];
  return write(folder, 'table.xlsx', formattedWorkbook([Object.keys(shown[0] ?? {}), ...rows]));
}

it('applies a refusal in a hidden row to the patient’s other letters, but not a consent', async () => {
  const shown = [letter(0, { consent: 'yes' }), letter(1, { consent: '' }), ...letters(2, 30, { consent: 'yes' })];
  const path = filtered(shown, [letter(40, { consent: 'no' }), letter(41, { consent: 'yes' })]);
  expect((await loadPlain(path)).leftOut).toMatchObject({ refused: 2 });
  expect(await (await changingSite(path, { ...csvFields, ...accepted })).rows()).toHaveLength(29);
  const site = await changingSite(letterFile(letters(0, 30)));
  await expect(site.add(path)).rejects.toThrow('--accept-consent');
  await site.add(path, accepted);
  expect(await site.versionsWith(letter(0)['note'])).toEqual([]);
});

it('stops at a hidden refusal without a patient ID if its letter may be stored, or in another row', async () => {
  const fields = { columns: { note: 'text', ward: 'answer' }, recordId: 'note_id' } as const;
  const site = await changingSite(letterFile(letters(0, 30)), fields);
  const path = filtered(letters(1, 30, { consent: 'yes' }), [letter(0, { consent: 'no' })]);
  await expect(site.add(path, accepted)).rejects.toThrow('Hidden rows that have no patient ID');
  const forms = letters(0, 30, { redcap_event_name: 'visit', consent: '1' });
  const redcap = filtered(forms, [{ ...forms[0], patient: '', consent: '0' }]);
  await expect(loadPlain(redcap)).rejects.toThrow('Hidden rows that have no patient ID');
});

it('leaves out a document whose row in the folder’s table is hidden, and applies that row’s refusal', async () => {
  const folder = join(temporaryFolder(), 'letters');
  const rows = [...letters(0, 30), letter(40)].map(({ note = '', patient = '', ward = '' }, at) => {
    write(folder, `${at}.txt`, note);
    return { file: `${at}.txt`, patient, ward, opt_out: at === 30 ? 'yes' : 'no' };
  });
  filtered(rows.slice(0, 30), rows.slice(30), folder);
  expect(await fieldsIn(folder)).toHaveLength(30);
  expect((await loadPlain(folder, { text: 'text' })).leftOut).toMatchObject({ refused: 1 });
});

const withStatus = [...letters(0, 30, { status: 'active' }), letter(40, { status: 'Widerruf' })];

it.each([
  ['CSV', () => letterFile(withStatus)],
  ['a hidden row', () => filtered(withStatus.slice(0, 30), withStatus.slice(30))],
])('asks about every value of a column in which a late cell states a refusal (%s)', async (_, file) => {
  const path = file();
  await expect(loadPlain(path)).rejects.toThrow('status::active=MEANING,status::widerruf=MEANING');
  const answered = await loadPlain(path, { consentValues: 'status::active=none,status::widerruf=refused' });
  expect(Object.values(answered.examples).flat()).toHaveLength(29);
  expect((await loadPlain(path, { notConsent: 'status' })).leftOut).toBeUndefined();
  const site = await changingSite(letterFile(letters(0, 30)));
  await expect(site.add(path, accepted)).rejects.toThrow('status: “active”, “widerruf”');
});

it('uses the letters with other remarks, and asks about a new refusal in a later file', async () => {
  const remarked = (at: number, remark = `Kontrolle ${at}`) => letter(at, { remark });
  const path = letterFile([
    ...Array.from({ length: 30 }, (_, at) => remarked(at)),
    remarked(40, 'Widerruf am 3.5.2026'),
  ]);
  const values = { 'widerruf am (date)': 'refused', '(other values)': 'none' } as const;
  const site = await changingSite(path, { ...csvFields, consent: { columns: [{ column: 'remark', values }] } });
  expect(await site.rows()).toHaveLength(29);
  expect(await site.add(letterFile([remarked(31)]))).toMatchObject({ added: 1 });
  for (const remark of ['opted out', 'hat heute telefonisch widerrufen'])
    await expect(site.add(letterFile([remarked(32, remark)]))).rejects.toThrow(`remark: “${remark}”`);
});

it('asks about such a column in a Parquet file without patient IDs', async () => {
  const columnData = ['note', 'ward', 'status'].map((name) => ({ name, data: withStatus.map((row) => row[name]) }));
  const path = write(temporaryFolder(), 'a.parquet', Buffer.from(parquetWriteBuffer({ columnData })));
  await expect(loadPlain(path)).rejects.toThrow('status::widerruf=MEANING');
  await expect(changingSite(path, { columns: { note: 'text', ward: 'answer' } })).rejects.toThrow('consent-unanswered');
});

it('imports a Parquet file whose unused columns are binary', async () => {
  const rows = letters(0, 30);
  const bytesOf = (at: number) => new Uint8Array([65, at % 3 === 1 ? 0 : 66]);
  const columnData = [
    ...['note', 'ward'].map((name) => ({ name, data: rows.map((row) => row[name]) })),
    { name: 'hash', data: rows.map((_, at) => bytesOf(at)) },
    { name: 'image', data: rows.map((_, at) => ({ bytes: bytesOf(at), path: 'scan.png' })) },
  ];
  const binary = { type: 'BYTE_ARRAY', repetition_type: 'REQUIRED' } as const;
  const text = { ...binary, converted_type: 'UTF8' } as const;
  const buffer = parquetWriteBuffer({
    columnData,
    schema: [
      { name: 'root', num_children: 4 },
      { name: 'note', ...text },
      { name: 'ward', ...text },
      { name: 'hash', ...binary },
      { name: 'image', num_children: 2, repetition_type: 'REQUIRED' },
      { name: 'bytes', ...binary },
      { name: 'path', ...text },
    ],
  });
  const path = write(temporaryFolder(), 'a.parquet', Buffer.from(buffer));
  expect(await (await changingSite(path, { columns: { note: 'text', ward: 'answer' } })).rows()).toHaveLength(30);
});

function withSheet(name: string, lines: readonly string[]): string {
  const Letters = [Object.keys(letter(0)), ...letters(0, 30).map((row) => Object.values(row))];
  return write(temporaryFolder(), 'a.xlsx', workbook({ Letters, [name]: lines.map((line) => line.split(',')) }));
}

it.each([
  ['Patients', ['patient,research_consent', '001,no'], 'research_consent'],
  ['Patients', ['patient,status', '001,active', '002,opted out'], 'status'],
  ['Opt-outs', ['P001'], 'column 1'],
  ['Opt-outs, 2026', ['P001'], 'column 1'],
  ['List', ['Do not share', 'P001', 'P002'], 'Do not share'],
  ['List', ['Patients who have withdrawn', '', 'patient,date', '001,2026-01-05', '002,2026-02-05'], 'patient'],
])('stops a plain file at the sheet %s with %j', async (name, lines, column) => {
  const path = withSheet(name, lines);
  await expect(loadPlain(path)).rejects.toThrow(`The sheet “${name}” is not read, but “${column}”`);
  expect((await loadPlain(path, { notConsent: `sheet:${name}` })).leftOut).toBeUndefined();
});

it.each([
  ['Confidential: do not share', 'Exported by the archive', '2026-01-05'],
  ['De-identified under HIPAA', '', 'Exported,2026-01-05', 'Rows,30', 'Version,2'],
])('does not stop at a cover sheet that says “%s”', async (...lines) => {
  expect((await loadPlain(withSheet('Cover', lines))).leftOut).toBeUndefined();
});

it('stops an import and an addition at another sheet only if it may record decisions', async () => {
  const path = withSheet('Patients', ['patient,opt_out', '001,yes']);
  await expect(changingSite(path, { columns: { note: 'text', ward: 'answer' } })).rejects.toThrow('consent-doubted');
  const site = await changingSite(withSheet('Patients', ['patient,opt_out,ward', '001,,north']));
  await expect(site.add(path)).rejects.toThrow('--not-consent "sheet:Patients"');
  expect(await site.add(path, { notConsent: ['sheet:Patients'] })).toMatchObject({ added: 0 });
});

it('stops at another sheet of a folder’s table', async () => {
  const folder = join(temporaryFolder(), 'letters');
  const rows = letters(0, 30).map(({ note = '', patient = '', ward = '' }, at) => {
    write(folder, `${at}.txt`, note);
    return [`${at}.txt`, patient, ward];
  });
  write(folder, 'table.xlsx', workbook({ Letters: [['file', 'patient', 'ward'], ...rows], 'Opt-outs': [['P001']] }));
  await expect(loadPlain(folder, { text: 'text' })).rejects.toThrow('The sheet “Opt-outs” is not read');
  expect((await loadPlain(folder, { text: 'text', notConsent: 'sheet:Opt-outs' })).leftOut).toBeUndefined();
});

const deletion = (url: string) => ({ resourceType: 'Bundle', entry: [{ request: { method: 'DELETE', url } }] });
const permits = Array.from({ length: 20 }, (_, at) => fhirConsent(at, { id: `c${at}`, provision: { type: 'permit' } }));
const fhirFlags = { text: 'text', label: 'category' };

it('stops at a deleted Consent unless its patient is known or left out anyway', async () => {
  const site = await changingSite(jsonLinesFile([...fhirLetters(20), ...permits]), { ...fhirFields, ...accepted });
  const deleted = deletion('Consent/c0');
  await expect(site.add(jsonLinesFile([deleted]))).rejects.toThrow('without showing whose they were: 1');
  await site.add(jsonLinesFile([deleted, ...permits.slice(0, 1)]));
  expect(await site.versionsWith(letter(0)['note'])).toEqual([]);
  const exported = [...fhirLetters(20), deleted];
  await expect(loadPlain(jsonLinesFile(exported), fhirFlags)).rejects.toThrow('without showing whose');
  const plain = await loadPlain(jsonLinesFile([...exported, ...permits.slice(1)]), fhirFlags);
  expect(plain.leftOut).toMatchObject({ refused: 1 });
});

const collectedIn = (at: number, start: string, end: string) =>
  fhirConsent(at, broadConsent(broadPolicy('permit', 6, { start, end }), broadPolicy('permit', 8)));

it('stops at a narrower data period unless the export has the patient’s stored letters', async () => {
  const dated = Array.from({ length: 20 }, (_, at) => fhirLetter(at, { date: '2022-05-01' }));
  const consents = dated.map((_, at) => collectedIn(at, '2020', '2098'));
  const site = await changingSite(jsonLinesFile([...dated, ...consents]), { ...fhirFields, ...accepted });
  await site.add(jsonLinesFile([collectedIn(0, '2019', '2090'), collectedIn(30, '2023', '2024')]));
  const narrower = [collectedIn(1, '2023', '2098'), collectedIn(2, '2021', '2022')];
  await expect(site.add(jsonLinesFile(narrower))).rejects.toThrow('narrower period: 2.');
  await expect(site.add(jsonLinesFile([...narrower, ...dated.slice(0, 2)]))).rejects.toThrow('narrower period: 1.');
  await site.add(jsonLinesFile([...narrower, ...dated.slice(0, 3)]));
  expect(await site.versionsWith(letter(1)['note'])).toEqual([]);
  expect(await site.rows()).toHaveLength(19);
  await site.add(jsonLinesFile([collectedIn(3, '2023', '2098')]), { consent: { confirmsDoubts: true } });
  await site.add(jsonLinesFile(dated));
  expect(await site.rows()).toHaveLength(18);
});

it('stops at the first data period of a patient whose letters are stored', async () => {
  const site = await changingSite(jsonLinesFile(fhirLetters(20)), fhirFields);
  await expect(site.add(jsonLinesFile([collectedIn(1, '2023', '2098')]))).rejects.toThrow('narrower period: 1.');
});

it('stops at a data period that another dataset does not have', async () => {
  const dated = Array.from({ length: 40 }, (_, at) => fhirLetter(at, { date: '2022-05-01' }));
  const consents = dated.map((_, at) => collectedIn(at, '2020', '2098'));
  const site = await changingSite(jsonLinesFile([...dated, ...consents]), { ...fhirFields, ...accepted });
  const importAs = async (dataset: string, resources: readonly object[]) =>
    await importFile(site.data, jsonLinesFile(resources), {
      ...site.answers,
      task: { ...expectDefined(site.answers.task, 'task'), dataset, title: dataset },
      fields: { ...fhirFields, ...accepted },
    });
  const narrower = [...dated, ...consents.toSpliced(1, 1, collectedIn(1, '2023', '2098'))];
  await expect(importAs('second', narrower)).rejects.toThrow('consent-doubted');
  await importAs('second', [...dated, ...consents]);

  const second = [collectedIn(2, '2023', '2098'), ...dated.slice(2, 3)];
  await expect(site.add(jsonLinesFile(second))).rejects.toThrow(/dataset second that may be outside.*: 1\./);
  await site.add(jsonLinesFile(second), { consent: { confirmsDoubts: true } });
  await expect(planAddition(site.data, 'second', jsonLinesFile(dated), Date.now())).resolves.toMatchObject({
    summary: { consent: { doubts: [{ kind: 'outside-period', title: 'Notes', rows: 1 }] } },
  });
  await commitAddition(
    site.data,
    await planAddition(site.data, 'second', jsonLinesFile(second), Date.now()),
    Date.now(),
  );
  await expect(importAs('third', dated)).rejects.toThrow('consent-doubted');
  await importAs('third', dated.toSpliced(2, 1));
});

it('stops at a table whose patient has a data period in another dataset', async () => {
  const dated = Array.from({ length: 40 }, (_, at) => fhirLetter(at, { date: '2022-05-01' }));
  const consents = dated.map((_, at) => collectedIn(at, '2020', '2098'));
  const patient = { resourceType: 'Patient', id: 'p1', identifier: [{ value: 'MRN-7001' }] };
  const site = await changingSite(jsonLinesFile([...dated, ...consents, patient]), { ...fhirFields, ...accepted });
  const importWith = async (id: string) =>
    await importFile(site.data, letterFile([...letters(100, 140), letter(140, { patient: id })]), {
      ...site.answers,
      task: { ...expectDefined(site.answers.task, 'task'), dataset: 'table', title: 'Table' },
      fields: csvFields,
    });
  for (const id of ['p0', 'MRN-7001']) await expect(importWith(id)).rejects.toThrow('consent-doubted');
  await expect(importWith('MRN-7002')).resolves.toMatchObject({ dataset: 'table' });
});

it('stops at a plain file whose patient has a data period in a dataset', async () => {
  const dated = Array.from({ length: 40 }, (_, at) => fhirLetter(at, { date: '2022-05-01' }));
  const consents = dated.map((_, at) => collectedIn(at, '2020', '2098'));
  const patient = { resourceType: 'Patient', id: 'p1', identifier: [{ value: 'MRN-7001' }] };
  const site = await changingSite(jsonLinesFile([...dated, ...consents, patient]), { ...fhirFields, ...accepted });
  const check = async (id: string, answers = {}) => {
    const path = letterFile([...letters(100, 140), letter(140, { patient: id })]);
    const columns = { reading: { encoding: null, sheet: null }, text: 'note', pair: null, answer: 'ward' };
    return await checkFile(path, { ...columns, task: 'classification', answers }, () => knownRefusals(site.data));
  };
  for (const id of ['p0', 'MRN-7001']) {
    await expect(check(id)).rejects.toMatchObject({ question: { kind: 'period' } });
    await expect(check(id)).rejects.toThrow(/certain period: 1\..*--not-consent dataPeriod/);
  }
  await expect(check('MRN-7002')).resolves.toMatchObject({ rows: 41 });
  for (const answers of [{ notConsent: 'dataPeriod' }, { idKind: 'own' }])
    await expect(check('p0', answers)).resolves.toMatchObject({ rows: 41 });
  // The check then needs the passphrase of locked data.
  expect(await mayHoldRefusals(site.home)).toBe(true);
});

it('stops at a conditional delete', async () => {
  const site = await changingSite(jsonLinesFile(fhirLetters(20)), fhirFields);
  for (const url of [
    'Consent?patient=Patient/p1',
    'DocumentReference?identifier=https://his.example/letters/2',
    'https://his.example/fhir/Patient?identifier=7',
  ]) {
    const path = jsonLinesFile([...fhirLetters(20), deletion(url)]);
    await expect(site.add(path), url).rejects.toThrow('conditional deletes: 1');
    await expect(loadPlain(path, fhirFlags), url).rejects.toThrow(/conditional deletes: 1.*--not-consent DELETE/);
    expect((await loadPlain(path, { ...fhirFlags, notConsent: 'DELETE' })).leftOut).toBeUndefined();
  }
});
