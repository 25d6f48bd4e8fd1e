// The leakage check on made-up rows: what it finds, what it leaves alone, and how much work it does.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { leakageOf } from '../../../src-enclave/data/rows/leakage/dataset-leakage.ts';
import { leaks } from '../../../src-enclave/data/rows/leakage/find-leakage.ts';
import { NearDuplicates } from '../../../src-enclave/data/rows/leakage/near-duplicates.ts';
import { signatureOf } from '../../../src-enclave/data/rows/leakage/text-signatures.ts';
import { sampleNames } from '../../../src-enclave/common/schemas/datasets/samples.ts';
import { parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { loadChosenData, loadSample } from '../../../src-enclave/workflows/runs/run-data.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const times = <Item>(length: number, make: (at: number) => Item): Item[] => Array.from({ length }, (_, at) => make(at));

function words(seed: number, length: number): string {
  const random = createRandom(seed, 'words');
  return times(length, () => `w${random.integer(5000)}`).join(' ');
}

type Row = string | { readonly first: string; readonly second?: string; readonly person?: string };

const examplesOf = (rows: readonly Row[]) =>
  rows.map((one, row) => ({
    row,
    second: null,
    label: 0,
    answer: null,
    ...(typeof one === 'string' ? { first: one } : one),
  }));
const check = (train: readonly Row[], test: readonly Row[]) =>
  leakageOf({ examples: { train: examplesOf(train), validation: [], test: examplesOf(test) } });
const flagsOf = async (train: readonly Row[], test: readonly Row[]) => [...(await check(train, test)).inTest().flags];

it('tells patients, duplicates and near-duplicates apart', async () => {
  const train = [{ first: 'No fever.', person: 'a' }, words(1, 100), { first: 'Why?', second: 'Gout.' }];
  const test = [
    { first: 'Cough.', person: 'a' },
    { first: 'NO  FEVER', person: 'a' },
    { first: 'Fever: no.', person: 'b' },
    `${words(1, 100)} Seen again today.`,
    `${words(1, 50)} ${words(2, 50)}`,
    { first: 'Why?', second: 'Asthma.' },
  ];
  const { samePatient, duplicate, nearDuplicate } = leaks;
  expect(await flagsOf(train, test)).toEqual([samePatient, samePatient | duplicate, 0, nearDuplicate, 0, 0]);
});

it('finds copies among letters from one template, but not the other letters', async () => {
  const letter = (patient: number): string => `${words(0, 170)} ${words(patient + 1, 40)}`;
  const train = times(300, letter);
  expect(
    await flagsOf(
      train,
      times(100, (at) => letter(300 + at)),
    ),
  ).toEqual(times(100, () => 0));
  const copies = await flagsOf(
    train,
    times(100, (at) => `${letter(at)} Day 2.`),
  );
  expect(copies.filter(Boolean).length).toBeGreaterThanOrEqual(97);
});

it('compares a test row with a bounded number of letters that share its sentences', async () => {
  const [sentences, random] = [times(12, (at) => words(at, 20)), createRandom(1, 'letters')];
  const letter = (at: number): string => `${sentences[random.integer(12)]} ${words(100 + at, 8)}`;
  const matches = vi.spyOn(NearDuplicates.prototype, 'matches');
  onTestFinished(() => matches.mockRestore());
  await flagsOf(
    times(10_000, letter),
    times(50, (at) => letter(10_000 + at)),
  );
  expect(matches.mock.calls.length).toBeGreaterThan(50);
  expect(matches.mock.calls.length).toBeLessThanOrEqual(50 * 128);
});

it('checks each fold against the other folds only', async () => {
  const leakage = await check(['a', 'b', 'a', 'b'], ['c']);
  expect([...leakage.inFolds([1, 1, 1, 0, 0]).flags]).toEqual([leaks.duplicate, 0, 0, leaks.duplicate, 0]);
});

it('keeps the similarity hash bins by which release 0.2.0 grouped the rows of an import', () => {
  expect([...(signatureOf(times(24, (at) => `word${at}`).join(' '), null).bins ?? [])]).toEqual([
    11_393, 17_452, 7862, 25_990, 62_345, 53_392, 14_126, 6481,
  ]);
});

it.each(sampleNames)('finds nothing in the sample %s', async (name) => {
  expect(new Set((await leakageOf(await loadSample(name))).inTest().flags)).toEqual(new Set([0]));
});

const ofPatient = (row: number): string => `P${Math.floor(row / 4)}`;

it.each<[string, (row: number) => string, string | undefined]>([
  ['Patient ID', ofPatient, 'Patient ID'],
  ['Pat.Nr.', ofPatient, 'Pat.Nr.'],
  ['id', ofPatient, 'id'],
  ['case_id,MRN', (row) => `${row >> 1},${ofPatient(row)}`, 'MRN'],
  ['patient_id,subject_id', (row) => `,${ofPatient(row)}`, 'subject_id'],
  [
    'hip_no,redcap_repeat_instrument,redcap_repeat_instance',
    (row) => `${ofPatient(row)},notes,${1 + (row % 4)}`,
    'hip_no',
  ],
  ['Screening,Event Name', (row) => `${ofPatient(row)},Visit ${row % 4}`, 'Screening'],
  ['patient_id', () => 'NA', undefined],
  ['patient_age', (row) => `${40 + (row % 20)}`, undefined],
  ['patient', (row) => (row % 3 === 0 ? 'inpatient' : 'outpatient'), undefined],
  ['subject', (row) => `Topic ${row % 5}`, undefined],
])('judges whether the columns %s identify the patient (%#)', async (header, cells, column) => {
  const path = join(temporaryFolder(), 'notes.csv');
  const lines = times(80, (row) => `${cells(row)},${words(row, 9)},${row % 2 === 0 ? 'yes' : 'no'}`);
  writeFileSync(path, [`${header},note,label`, ...lines].join('\n'));
  const flagged = {
    data: path,
    task: 'classification',
    text: 'note',
    label: 'label',
    split: '90/0/10',
    withoutPerson: true,
  };
  const dataset = await loadChosenData(parseTrainOptions(flagged, { cores: 1, storeRoot: '' }));
  const { flags, patientColumn } = (await leakageOf(dataset)).inTest();
  expect([patientColumn, [...flags]]).toEqual([column, times(8, () => (column ? leaks.samePatient : 0))]);
  expect(dataset.examples.train.some(({ person }) => person !== undefined)).toBe(false);
});
