import { expect, it, vi } from 'vitest';
import { idReader } from '../../../src-enclave/data/rows/plain/patient-column.ts';

const rowsWith = (...ids: readonly string[]) => ids.map((id) => new Map([['mrn', id]]));

it('takes a missing ID from another row of the same REDCap record, which it searches once', () => {
  const idIn = idReader('mrn');
  const idsOf = (recordRows: ReturnType<typeof rowsWith>) =>
    recordRows.map((fields) => idIn({ file: '', line: 0, fields, recordRows }));
  const unused = new Map([['mrn', '']]);
  const get = vi.spyOn(unused, 'get');
  expect(idsOf([unused, ...rowsWith('NA', ' 7 ', '8')])).toEqual(['7', '7', '7', '8']);
  expect(get).toHaveBeenCalledTimes(2);
  expect(idsOf(rowsWith('', ''))).toEqual(['', '']);
  expect(idsOf(rowsWith('', '9'))).toEqual(['9', '9']);
  expect(idIn({ file: '', line: 0, fields: unused })).toBe('');
});
