import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { findIdentifiers } from '../../../src-enclave/data/identifiers/find-identifiers.ts';
import { RecordIdCheck } from '../../../src-enclave/data/identifiers/record-id-check.ts';
import { nhsNumbers } from '../../support/clinic-table.ts';

function classOf(
  column: string,
  idOf: (row: number) => unknown,
  textOf = (_id: string) => 'Seen on 3 May 2021, aged 93.',
) {
  const check = new RecordIdCheck(column);
  for (let row = 0; row < 30; row++) {
    const id = String(idOf(row));
    check.add(id, [{ text: textOf(id), findings: findIdentifiers(textOf(id)) }]);
  }
  return check.result()?.class;
}

it('recognises identifiers by their value, their heading or their own text', () => {
  expect(classOf('id', (row) => nhsNumbers[row])).toBe('national-id');
  expect(classOf('id', (row) => (row === 29 ? '123-45-6789' : row))).toBe('national-id');
  expect(classOf('id', (row) => `patient${row}@example.org`)).toBe('email');
  expect(classOf('ssn', (row) => 123_456_700 + row)).toBe('national-id');
  expect(classOf('patient_mrn', (row) => 4800 + row)).toBe('record-number');
  expect(
    classOf(
      'id',
      (row) => 48_210 + row,
      (id) => `MRN: 00${id}. No fever.`,
    ),
  ).toBe('record-number');
});

it.each([
  '',
  '000',
  '20',
  '10000000',
  'L10',
  'N-',
  'note-',
  'Note ',
  'Brief_',
  'RECORD-',
  'A1234567',
  '10000032-DS-',
  '101-',
])('accepts serial numbers after "%s", although some have a valid check digit or equal an age', (prefix) => {
  for (const column of ['id', 'record_id', 'visit_id'])
    expect(classOf(column, (row) => `${prefix}${70 + row}`)).toBeUndefined();
});

const padded = (value: number, length: number): string => String(value).padStart(length, '0');
const grouped = (study: number, site: number, subject: number): string =>
  `${study}-${padded(site, 2)}-${padded(subject, 4)}`;
const trialId = (row: number): string => grouped(101, 1 + (row % 3), row + 1);
const drawn = (row: number, values: number): number =>
  1 + (createHash('sha256').update(`${row} ${values}`).digest().readUInt32BE() % values);

it.each<[string, (row: number) => string]>([
  ['count up through the file', trialId],
  ['count up at each site', (row) => grouped(101, 1 + (row % 3), 1001 + Math.floor(row / 3))],
  ['are shuffled and have gaps', (row) => grouped(204, drawn(row, 12), drawn(row, 900))],
  ['repeat for each visit', (row) => trialId(Math.floor(row / 5))],
  ['include a site with one subject', (row) => (row === 9 ? '102-01-0001' : trialId(row))],
  ['have spaces', (row) => trialId(row).replaceAll('-', ' ')],
  ['have a prefix', (row) => `CT ${trialId(row)}`],
])('accepts IDs in the format of a national number that %s', (_, idOf) => {
  expect(classOf('note_id', idOf)).toBeUndefined();
});

it('refuses serial IDs if one national number is among them, or if the heading or the text shows an identifier', () => {
  expect(classOf('id', (row) => (row === 9 ? '536-90-4399' : trialId(row)))).toBe('national-id');
  expect(classOf('ssn', trialId)).toBe('national-id');
  expect(classOf('id', trialId, (id) => `SSN ${id}.`)).toBe('national-id');
});

function resultOf(ids: readonly string[]) {
  const check = new RecordIdCheck('id');
  for (const id of ids) check.add(id, []);
  return check.result();
}

it.each([1, 3, 30, 6000])(
  'tells %i serial IDs from national numbers, even sorted or repeated ones from one area',
  (length) => {
    expect(resultOf(Array.from({ length }, (_, row) => trialId(row)))).toBeNull();
    const national = Array.from({ length }, (_, row) => grouped(520, drawn(row, 4), drawn(row, 9999)));
    expect(resultOf(national)).toEqual({ class: 'national-id', rows: length });
    expect(resultOf([...national, ...national].toSorted())).toEqual({ class: 'national-id', rows: 2 * length });
  },
);

it.each(['0101-', '101 001 ', '301-201-', '2024-01-'])(
  'accepts a counter after "%s", which looks like a phone number or a date',
  (prefix) => {
    expect(classOf('id', (row) => prefix + padded(row + 1, 4))).toBeUndefined();
  },
);

it('refuses phone numbers and dates that lie close together', () => {
  expect(classOf('id', (row) => `301-201-${4400 + row}`)).toBe('phone');
  expect(classOf('id', (row) => `01-07-${1950 + row}`)).toBe('date');
});
