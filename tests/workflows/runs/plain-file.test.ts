// Tests that a plain file gets the care of an import: its patient column, its own refusals, this computer's register, and redaction.

import { appendFileSync, copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { redactSchema } from '../../../src-enclave/common/options/run-options.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { splitSha256 } from '../../../src-enclave/data/rows/split.ts';
import {
  findDataset,
  type AccessRequest,
  type OpenDatasets,
} from '../../../src-enclave/data/registry/dataset-access.ts';
import type { TaskDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { checkFile } from '../../../src-enclave/workflows/runs/check-file.ts';
import { redactFile } from '../../../src-enclave/workflows/runs/redact-file.ts';
import { openChosenData } from '../../../src-enclave/workflows/runs/run-data.ts';
import { write } from '../../data/readers/reading.ts';
import { fhirLetter, fhirLetters, jsonLinesFile } from '../../support/fhir-letters.ts';
import { growingDataset, letter, letterFile, letters, type Letter } from '../../support/growing-dataset.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

type Flags = Readonly<Record<string, string | boolean | undefined>>;

async function load(rows: readonly Letter[] | string, flags: Flags = {}, open: OpenDatasets | null = null, more = {}) {
  const data = typeof rows === 'string' ? rows : letterFile(rows);
  const given = { data, task: 'classification', text: 'note', label: 'ward', ...flags };
  const options = parseTrainOptions(given, { cores: 1, storeRoot: '' });
  return (await openChosenData({ ...options, ...more }, 'train', open)).dataset;
}

const allOf = ({ examples }: TaskDataset) => Object.values(examples).flat();
const rowsOf = (dataset: TaskDataset): number[] =>
  allOf(dataset)
    .map(({ row }) => row)
    .toSorted((a, b) => a - b);
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, at) => from + at);
const changed = (count: number, change: (at: number) => Letter): Letter[] =>
  range(0, count).map((at) => letter(at, change(at)));

it('splits by a recognised patient column as by a named one, also under differential privacy', async () => {
  for (const more of [{}, { splitsByHash: true }]) {
    const recognised = await load(letters(0, 120), {}, null, more);
    expect(recognised.examples).toEqual((await load(letters(0, 120), { person: 'patient' }, null, more)).examples);
    expect(recognised.plainFile?.facts).toMatchObject([{ code: 'patients-recognised', args: { column: 'patient' } }]);
  }
});

it('splits by row if the user declines the column, or if the run began with an earlier release', async () => {
  const withoutColumn = letterFile(letters(0, 120), ['note', 'ward']);
  const byRow = (await load(withoutColumn)).examples;
  expect((await load(letters(0, 120), { withoutPerson: true })).examples).toEqual(byRow);
  expect((await load(letters(0, 120), {}, null, { hasFileDefaults: false })).examples).toEqual(byRow);
});

it('does not take the number of each stay for a patient ID', async () => {
  const rows = changed(40, (at) => ({ encounter_id: `E${at}` }));
  const dataset = await load(letterFile(rows, ['encounter_id', 'note', 'ward']));
  expect(dataset.plainFile).toMatchObject({ person: undefined, facts: [] });
});

it('asks which column identifies the patient only if the answer matters', async () => {
  const rows = changed(120, (at) => ({ mrn: `M${at % 30}` }));
  await expect(load(rows)).rejects.toThrow(/mrn, patient.*--person/);
  expect((await load(rows, { person: 'mrn' })).plainFile?.person).toBe('mrn');
  const alike = changed(120, (at) => ({ mrn: `M${at % 40}`, encounter_id: `E${at >> 1}` }));
  expect((await load(alike)).plainFile?.person).toBe('mrn');
});

it('leaves out every row of a patient who has refused or has not consented, before the split', async () => {
  const consent = (at: number): string => (at === 41 ? 'no' : at % 40 === 2 ? '' : 'yes');
  const rows = changed(80, (at) => ({ consent: consent(at), consent_to_surgery: 'no' }));
  for (const flags of [{}, { person: 'patient' }, { withoutPerson: true }]) {
    const dataset = await load(rows, flags);
    expect(rowsOf(dataset)).toEqual(range(0, 80).filter((at) => ![1, 2].includes(at % 40)));
    expect([dataset.leftOut, dataset.notes]).toEqual([{ refused: 4, withdrawn: 0 }, []]);
  }
  expect(rowsOf(await load(rows, { notConsent: 'consent' }))).toHaveLength(80);
  await expect(load(letters(0, 40, { consent: 'no' }))).rejects.toThrow('No usable row');
});

it('applies a refusal under a placeholder ID to every row with it, as an import does', async () => {
  const rows = changed(40, (at) => ({ consent: at === 0 ? 'no' : 'yes', ...(at < 2 && { patient: 'unknown' }) }));
  expect(rowsOf(await load(rows, { person: 'patient' }))).toEqual(range(2, 40));
});

it('applies a consent under a placeholder ID only to its own row', async () => {
  const rows = changed(40, (at) => ({ consent: at === 0 ? '' : 'yes', ...(at < 2 && { patient: 'unknown' }) }));
  expect(rowsOf(await load(rows, { person: 'patient' }))).toEqual(range(1, 40));
});

it('finds a refusal in a key that only the last line of a JSON file has', async () => {
  const path = jsonLinesFile([...letters(0, 400), { patient: '001', opted_out: 'yes' }]);
  expect(rowsOf(await load(path))).toEqual(range(0, 400).filter((at) => at % 40 !== 0));
});

it('stops at a value that nobody has answered', async () => {
  const rows = changed(40, (at) => ({ consent: at < 4 ? 'ohne Einwilligung?' : 'yes', status: at < 8 ? 'B' : 'A' }));
  await expect(load(rows)).rejects.toThrow('--consent-values "consent::ohne einwilligung?=MEANING"');
  expect(rowsOf(await load(rows, { consentValues: 'consent::ohne einwilligung?=refused' }))).toEqual(range(4, 40));
  const named = { notConsent: 'consent', consentColumn: 'status' };
  await expect(load(rows, named)).rejects.toThrow('--consent-values');
  expect(rowsOf(await load(rows, { ...named, consentValues: 'A=consented,B=refused' }))).toEqual(range(8, 40));
  await expect(load(rows, { ...named, consentColumn: 'state' })).rejects.toThrow('no column “state”');
});

it('stops at an unreadable row only if it may hold the refusal of a patient with other rows', async () => {
  const path = letterFile(letters(0, 120, { consent: 'yes' }));
  appendFileSync(path, '0120,001,A cough, and a fever.,north,no\n');
  await expect(load(path)).rejects.toThrow('may hold a patient’s refusal: 1.');
  expect(rowsOf(await load(path, { notConsent: 'consent' }))).toHaveLength(120);
});

it.each(['Pat.-Nr.', 'hospital_number'])('lets a refusal reach all rows with the same %s', async (heading) => {
  const rows = changed(80, (at) => ({ [heading]: `H${at % 40}`, opt_out: at === 41 ? 'yes' : '' }));
  const dataset = await load(letterFile(rows, [heading, 'note', 'ward', 'opt_out']));
  expect(rowsOf(dataset)).toEqual(range(0, 80).filter((at) => at % 40 !== 1));
});

it('applies a refusal in a folder’s table whose own letter is missing or empty', async () => {
  const folder = temporaryFolder();
  for (const at of range(0, 41)) write(folder, `letter-${at}.txt`, at === 40 ? '' : (letter(at)['note'] ?? ''));
  const lines = range(0, 42).map((at) => `letter-${at}.txt,P${at % 40},${at % 2},${at < 40 ? '' : 'yes'}`);
  write(folder, 'labels.csv', ['file,patient_id,ward,opt_out', ...lines].join('\n'));
  expect((await load(folder, { text: 'text' })).leftOut).toEqual({ refused: 2, withdrawn: 0 });
});

it('applies the refusals in a folder’s table that has no row for the first document', async () => {
  const folder = temporaryFolder();
  for (const at of range(0, 41)) write(folder, `letter-${at}.txt`, letter(at)['note'] ?? '');
  const lines = range(1, 41).map((at) => `letter-${at}.txt,P${at},${at % 2},${at === 7 ? 'yes' : ''}`);
  write(folder, 'labels.csv', ['file,patient_id,ward,opt_out', ...lines].join('\n'));
  expect((await load(folder, { text: 'text' })).leftOut).toEqual({ refused: 1, withdrawn: 0 });
});

it('stops at an unreadable row of a folder’s table', async () => {
  const folder = temporaryFolder();
  for (const at of range(0, 120)) write(folder, `letter-${at}.txt`, letter(at)['note'] ?? '');
  const lines = range(0, 120).map((at) => `letter-${at}.txt,P${at % 40},${at % 2},`);
  write(folder, 'labels.csv', ['file,patient_id,ward,opt_out', ...lines, 'letter, new.txt,P1,1,yes'].join('\n'));
  await expect(load(folder, { text: 'text' })).rejects.toThrow('may hold a patient’s refusal: 1.');
});

const fhirFlags = { text: 'text', label: 'category' };
const fhirConsent = (scope: string, type: string, patient: object): object => ({
  resourceType: 'Consent',
  status: 'active',
  scope: { coding: [{ code: scope }] },
  patient,
  provision: { type },
});

it('stops at a FHIR refusal whose patient is unknown, or whose line is cut off', async () => {
  const refusal = fhirConsent('research', 'deny', { identifier: { system: 'urn:mrn', value: 'M2' } });
  await expect(load(jsonLinesFile([...fhirLetters(30), refusal]), fhirFlags)).rejects.toThrow('uncertain: 1.');
  const path = jsonLinesFile(fhirLetters(120));
  appendFileSync(path, `${JSON.stringify(refusal).slice(0, -5)}\n`);
  await expect(load(path, fhirFlags)).rejects.toThrow('may hold a patient’s refusal: 1.');
});

it('drops nobody for a FHIR consent to treatment', async () => {
  const path = jsonLinesFile([...fhirLetters(30), fhirConsent('treatment', 'permit', { reference: 'Patient/p1' })]);
  expect(rowsOf(await load(path, fhirFlags))).toEqual(range(0, 30));
});

it('leaves out a restricted FHIR document', async () => {
  const security = [{ system: 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality', code: 'R' }];
  const path = jsonLinesFile([...fhirLetters(30), fhirLetter(30, { meta: { security } })]);
  expect(rowsOf(await load(path, fhirFlags))).toEqual(range(0, 30));
});

it('leaves out a withdrawn patient who has the same letter, and moves no other row', async () => {
  const named = changed(80, (at) => ({ note: `Mr John Smith came on 3 May 2021. ${letter(at)['note']}` }));
  const site = await growingDataset({ rows: named.slice(0, 40) });
  const before = await load(named, {}, site.service.open);
  await site.withdraw('003');
  const respelt = named.map((row) => ({ ...row, patient: String(Number(row['patient'])) }));
  for (const rows of [named, respelt]) {
    const after = await load(rows, {}, site.service.open);
    expect(rowsOf(after)).toEqual(range(0, 80).filter((at) => at % 40 !== 2));
    expect([after.leftOut, after.drawnSplitSha256]).toEqual([
      { refused: 0, withdrawn: 2 },
      splitSha256(before.examples),
    ]);
  }
});

it('leaves out a withdrawn patient’s letter in a file without patient IDs, and stops if the stored data is locked', async () => {
  const named = changed(40, (at) => ({
    note: at === 4 ? 'No acute findings.' : `Mr John Smith came on 3 May 2021 with a cough. ${letter(at)['note']}`,
  }));
  const site = await growingDataset({ rows: named });
  for (const id of ['003', '005']) await site.withdraw(id);
  const path = letterFile(named, ['note', 'ward']);
  expect(rowsOf(await load(path, {}, site.service.open))).toEqual(range(0, 40).toSpliced(2, 1));
  const locked: OpenDatasets = Object.assign(async (request: AccessRequest) => await site.service.open(request), {
    refusals: async () => 'locked' as const,
  });
  await expect(load(path, {}, locked)).rejects.toMatchObject({ code: 'vault-locked' });
});

it('notices a later withdrawal of one of its patients, unless it cannot check the file', async () => {
  const site = await growingDataset({ rows: letters(0, 40) });
  const path = letterFile(letters(0, 30));
  const { hasLostPeople } = expectDefined((await load(path, {}, site.service.open)).plainFile, 'file');
  await site.withdraw('035');
  expect(await hasLostPeople()).toBe(false);
  await site.withdraw('003');
  expect([await hasLostPeople(), await hasLostPeople()]).toEqual([true, true]);
  const later = await load(path, {}, site.service.open);
  await site.withdraw('036');
  expect(await later.plainFile?.hasLostPeople()).toBe(false);
  copyFileSync(letterFile(letters(5, 30)), path);
  await site.withdraw('004');
  await expect(later.plainFile?.hasLostPeople()).rejects.toThrow('could not be checked');
});

it('asks for the kind of ID if only the IDs match', async () => {
  const site = await growingDataset();
  await site.withdraw('003', 'letters');
  const [rows, { open }] = [letters(40, 80), site.service];
  const idKind = site.data.datasets.consent.register.numberingOf('letters')?.idKind;
  await expect(load(rows, {}, open)).rejects.toThrow(new RegExp(`--id-kind.*${idKind}`));
  expect(rowsOf(await load(rows, { idKind }, open))).toEqual(range(0, 40).filter((at) => at !== 2));
  expect(rowsOf(await load(rows, { idKind: 'own' }, open))).toHaveLength(40);
  await expect(load(rows, { idKind: 'hospitl' }, open)).rejects.toThrow('hospitl');
  expect(rowsOf(await load(letterFile(rows, ['note', 'ward']), {}, open))).toHaveLength(40);
  const chosen = { reading: { encoding: null, sheet: null }, text: 'note', pair: null, answer: 'ward' };
  const check = async (answers: object) =>
    await checkFile(letterFile(rows), { ...chosen, task: 'classification', answers }, open.refusals);
  await expect(check({})).rejects.toMatchObject({ question: { kind: 'id-kind', idKinds: [idKind] } });
  expect(await check({ idKind })).toMatchObject({ rows: 39, notes: [{ code: 'rows-withdrawn', args: { rows: 1 } }] });
});

it('finds a withdrawn patient of a FHIR file by the hospital number', async () => {
  const site = await growingDataset({ fields: { consent: { idKind: 'hospital' } } });
  await site.withdraw('003');
  const patient = { resourceType: 'Patient', id: 'p5', identifier: [{ system: 'urn:mrn', value: '003' }] };
  const [path, { open }] = [jsonLinesFile([patient, ...fhirLetters(30)]), site.service];
  await expect(load(path, fhirFlags, open)).rejects.toThrow('--id-kind');
  expect(rowsOf(await load(path, { ...fhirFlags, idKind: 'hospital' }, open))).toEqual(range(0, 30).toSpliced(5, 1));
});

const visits = changed(20, (at) => ({
  note: `Mr John Smith was seen in the clinic with a pulse of ${60 + at} and no fever.`,
}));

it.each([
  [{ task: 'generation', answer: 'ward' }, {}, false],
  [{ task: 'pretraining' }, {}, false],
  [{ task: 'generation', answer: 'ward', keepIdentifiers: true }, {}, true],
  [{ task: 'generation', answer: 'ward' }, { hasFileDefaults: false }, true],
  [{ label: 'ward' }, {}, false],
  [{ label: 'ward', task: 'multi-label' }, {}, false],
  [{ label: 'ward', keepIdentifiers: true }, {}, true],
  [{ label: 'ward' }, { hasFileDefaults: false }, true],
])('redacts a file unless that is declined, or the run began without it: %o %o', async (flags, more, hasName) => {
  const dataset = await load(visits, { label: undefined, ...flags }, null, more);
  expect([allOf(dataset)[0]?.first.includes('Smith'), dataset.masking === undefined]).toEqual([hasName, hasName]);
});

it('refuses to redact a language that the identifier check does not cover', async () => {
  const polish = changed(20, (at) => ({
    note: `Pacjent Bożydar Przybylak został przyjęty na oddział ${at + 1} października z powodu kaszlu oraz gorączki.`,
  }));
  await expect(load(polish, { maskIdentifiers: true })).rejects.toMatchObject({ code: 'identifiers-refused' });
  await expect(load(polish, { task: 'pretraining', label: undefined })).rejects.toThrow('--keep-identifiers');
  await expect(load(polish)).rejects.toThrow('--keep-identifiers');
  expect(rowsOf(await load(polish, { keepIdentifiers: true }))).toHaveLength(20);
});

it('leaves out a single letter in such a language, in a run, a redaction and an import', async () => {
  const note = 'Pacjent Bożydar Przybylak został przyjęty na oddział 3 października z powodu kaszlu oraz gorączki.';
  const rows = changed(40, (at) => (at === 7 ? { note } : {}));
  const leftOut = { code: 'rows-unredactable', args: { rows: 1, first: '8' } };
  const dataset = await load(rows);
  expect(rowsOf(dataset)).toEqual(range(0, 40).toSpliced(7, 1));
  expect(dataset.notes).toMatchObject([leftOut]);
  expect(rowsOf(await load(rows, { keepIdentifiers: true }))).toHaveLength(40);

  const options = redactSchema.parse({ data: letterFile(rows), text: 'note', out: join(temporaryFolder(), 'out.csv') });
  expect(await redactFile(options, {})).toMatchObject({ rows: 39, notes: [leftOut] });

  const { data } = await growingDataset({ rows });
  expect(findDataset(data, 'letters').leftOut.outsideWindow).toBe(1);
});

it('keeps the identifiers for an entity model only if its labels and its marked words both are identifiers', async () => {
  const isRedacted = async (words: string, label: string, flags = {}) => {
    const rows = visits.map(({ note = '' }, at) => {
      const start = note.indexOf(words);
      return { note, spans: at % 5 === 0 ? [] : [{ start, end: start + words.length, label }] };
    });
    return (await load(jsonLinesFile(rows), { task: 'spans', label: 'spans', ...flags })).masking !== undefined;
  };
  expect(await isRedacted('John Smith', 'NAME')).toBe(false);
  expect(await isRedacted('John Smith', 'NAME', { maskIdentifiers: true })).toBe(true);
  expect(await isRedacted('fever', 'SYMPTOM')).toBe(true);
  await expect(isRedacted('fever', 'SYMPTOM_NAME')).rejects.toThrow('--keep-identifiers');
  await expect(isRedacted('John Smith', 'NAZWISKO')).rejects.toThrow('--keep-identifiers');
  expect(await isRedacted('John Smith', 'NAZWISKO', { keepIdentifiers: true })).toBe(false);
});

it('names an empty text column as the cause, although some patients have also refused', async () => {
  const rows = changed(40, (at) => ({ note: '', consent: at === 0 ? 'no' : 'yes' }));
  await expect(load(rows)).rejects.toThrow(/note.* empty/);
});

it('stops at labels that differ only in a final full stop, or merges them', async () => {
  const rows = changed(40, (at) => ({ ward: at === 39 ? 'lung.' : at % 2 === 0 ? 'heart' : 'lung' }));
  await expect(load(rows)).rejects.toThrow(/^1 of the 3 labels .* full stop/);
  expect((await load(rows, { ignoreCase: true })).labels).toEqual(['heart', 'lung']);
});
