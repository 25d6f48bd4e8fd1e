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
