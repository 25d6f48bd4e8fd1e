import { expect, it } from 'vitest';
import { nearKeys } from '../../../src-enclave/data/registry/find-people.ts';

it('lists the likely typing errors of an ID, but not the ID itself', () => {
  const near = nearKeys('P0099');
  for (const meant of ['P0999', 'P099', 'P00099', 'P0009', 'p0099', 'P0909', 'PO099', '0099', 'P-0099'])
    expect([meant, near.has(meant)]).toEqual([meant, true]);
  for (const other of ['P0099', 'P1199', '', 'Q0098']) expect([other, near.has(other)]).toEqual([other, false]);
  expect(nearKeys('7').has('')).toBe(false);
  expect(nearKeys('Ward 3\\Letter 12.docx').has('Ward 3/Letter 12.docx')).toBe(true);
});
