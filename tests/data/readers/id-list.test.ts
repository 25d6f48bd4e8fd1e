// Tests that a list of patient IDs is read in the forms that hospitals write, and that a line which is not one ID is doubted.

import { expect, it } from 'vitest';
import { doubtsAboutList, readIdList } from '../../../src-enclave/data/readers/consent/id-list.ts';
import { listedSpellings } from '../../../src-enclave/data/registry/key-spellings.ts';
import { readLists } from '../../../src-enclave/data/registry/consent-sources/consent-lists.ts';
import { workbook } from '../../support/zip-file.ts';

const read = async (content: string | Buffer, column?: string) => await readIdList(Buffer.from(content), column);

it.each([
  ['="0471011"', '0471011'],
  ['"=""0471011"""', '0471011'],
  ['"4,471,013"', '4471013'],
  ['"4,471,013.00"', '4471013'],
  ['"44,71,013"', '4471013'],
  ['9.990.010.003', '9990010003'],
  ['"4.471.013,00"', '4471013'],
  ['4’471’013', '4471013'],
  ['4 471 013', '4471013'],
  ['12.34', '12.34'],
  ['AB 12 34 56 C', 'ab123456c'],
  ['Ward 3/Letter 12 final.docx', 'ward3/letter12final.docx'],
])('reads %s as the ID %s', async (line, normalised) => {
  expect(listedSpellings(line).normalised).toBe(normalised);
  expect(doubtsAboutList(await read(line))).toEqual([]);
});

it.each([
  '0471012 by telephone',
  '4471013 (letter of 3 March)',
  '4471013 - telefonisch',
  '4471013*',
  'Patient 4471013',
  'MRN: 4471013',
  '4471013 4471014',
  '101,102,103',
  '4.47101E+06',
])('doubts the line %s', async (line) => {
  expect(doubtsAboutList(await read(`4471011\n${line}\n`))).toEqual([{ kind: 'malformed', lines: 1, firstLine: 2 }]);
});

it.each(['4471013 03.03.2026', '2. 4471013', '✓ 4471013', '4471013/B'])(
  'doubts the line %s only if it contains a known ID',
  async (line) => {
    const optOutList = { name: 'list.txt', base64: Buffer.from(`4471011\n${line}\n`).toString('base64') };
    const doubtsWith = async (id: string) => (await readLists({ optOutList }, 'letters', [id], 0))[0]?.doubts;
    expect(await doubtsWith('4471013')).toEqual([{ kind: 'malformed', lines: 1, firstLine: 2 }]);
    expect(await doubtsWith('4471011')).toEqual([]);
  },
);

const rows = [
  ['Name', 'ID', 'Ward'],
  ['Ash', '0471011', 'East'],
  ['Birch', 'K-12', 'West'],
];
const table = (delimiter: string): string => rows.map((cells) => `${cells.join(delimiter)}\n`).join('');

it.each([
  ['a title', `Opt-outs in March\n\n${table(',')}`, 'id', 4],
  ['two rows of headings', `Patient,,Stay\n${table(',')}`, 'id', 3],
  ['a line that names the delimiter', `sep=;\n${table(';')}`, 'id', 3],
  ['such a line and no column', 'sep=;\n0471011\nK-12\n', undefined, 2],
  ['a workbook', workbook({ List: [['Opt-outs'], ...rows] }), 'id', 3],
  ['a workbook with only IDs', workbook({ List: [['0471011'], ['K-12']] }), undefined, 1],
])('finds the IDs and their lines in a list with %s', async (_, content, column, firstLine) => {
  const list = await read(content, column);
  expect(list.keys).toEqual([...Array.from({ length: firstLine - 1 }, () => ''), '0471011', 'K-12']);
  expect(doubtsAboutList(list)).toEqual([]);
});

it('doubts what it has not read below a table, and a workbook with several columns of which none is named', async () => {
  expect(doubtsAboutList(await read(`${table(',')}4471013\n`, 'id'), [])).toMatchObject([{ firstLine: 4 }]);
  expect(doubtsAboutList(await read(workbook({ List: rows })))).toMatchObject([{ lines: 3 }]);
});

it.each([
  [workbook({ March: rows, April: rows }), 'several sheets'],
  [`4471011\n${'word '.repeat(20_000)}`, 'Line 2 of the list is longer'],
])('refuses a list that it cannot read whole (%#)', async (content, message) => {
  await expect(read(content)).rejects.toThrow(message);
});
