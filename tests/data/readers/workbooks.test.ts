// Excel and OpenDocument workbooks: their sheets as tables, whatever else is in them.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { workbook, zipFile } from '../../support/zip-file.ts';
import { fieldsIn, readAll, write } from './reading.ts';

const rows = [
  ['id', 'ward', 'text'],
  ['1', 'A', 'Pain in the knee'],
  ['2', 'B', 'Cough &amp; rash'],
];
const wanted = [
  { id: '1', ward: 'A', text: 'Pain in the knee' },
  { id: '2', ward: 'B', text: 'Cough & rash' },
];

describe('a workbook', () => {
  it('from Excel is read with its shared strings, numbers and column names', async () => {
    const path = join(import.meta.dirname, '../../fixtures/workbooks/letters.xlsx');
    const found = await fieldsIn(path);
    expect(found).toHaveLength(2);
    expect(Object.keys(found[0] ?? {})).toHaveLength(3);
    expect(await inspectSource(path)).toMatchObject({ kind: 'workbook', encoding: null, rowsEstimate: 2 });
  });

  it('is read from the first sheet with a table, with a note, or from the sheet that is named', async () => {
    const path = write(
      temporaryFolder(),
      'letters.xlsx',
      workbook({
        'Read me': [['Exported on 3 May']],
        Letters: rows,
        Old: [
          ['id', 'text'],
          ['9', 'Old letter'],
        ],
      }),
    );
    expect(await fieldsIn(path)).toEqual(wanted);
    expect(await inspectSource(path)).toMatchObject({
      sheets: ['Letters', 'Read me', 'Old'],
      notes: [expect.objectContaining({ code: 'sheet' })],
    });
    expect(await fieldsIn(path, { sheet: 'old' })).toEqual([{ id: '9', text: 'Old letter' }]);
    await expect(fieldsIn(path, { sheet: 'New' })).rejects.toThrow(
      /has no sheet with that name. Its sheets are: Read me, Letters, Old/,
    );
  });

  it('is read from the sheet that has the columns that the user named', async () => {
    const duties = [
      ['Name', 'Days'],
      ['Desk', 'Monday'],
    ];
    const path = write(temporaryFolder(), 'letters.xlsx', workbook({ Duties: duties, Letters: rows }));
    expect(await fieldsIn(path, { named: ['text', 'Ward'] })).toEqual(wanted);
    expect(await fieldsIn(path, { named: ['text', 'clinic'] })).toEqual([{ Name: 'Desk', Days: 'Monday' }]);
  });

  it('whose table continues over several sheets can be read as one table', async () => {
    const [header = [], one = [], two = []] = rows;
    const path = write(
      temporaryFolder(),
      'letters.xlsx',
      workbook({
        'Read me': [['Exported on 3 May']],
        'Year 2023': [header, one],
        'Year 2024': [['Letters of 2024'], [], header.toReversed(), two.toReversed()],
        Wards: [['ward'], ['A'], ['B']],
      }),
    );
    // As it always was, and told.
    expect(await fieldsIn(path)).toEqual(wanted.slice(0, 1));
    const { notes, sheets, hasAlikeSheets } = await inspectSource(path);
    expect({ sheets, hasAlikeSheets }).toEqual({
      sheets: ['Year 2023', 'Read me', 'Year 2024', 'Wards'],
      hasAlikeSheets: true,
    });
    expect(notes.map(({ message }) => message).join(' ')).toContain(
      'These sheets have the same columns as "Year 2023": Year 2024. To read them all, choose the sheet "all".',
    );
    expect(await fieldsIn(path, { sheet: 'all' })).toEqual(wanted);
    const all = await inspectSource(path, { sheet: 'all' });
    expect(all.rowsEstimate).toBe(2);
    expect(all.notes[0]?.message).toBe(
      'The workbook has several sheets. Only “Year 2023, Year 2024” is read. The other sheets are: Read me, Wards.',
    );
  });

  it('with a sheet named "All" reads only that sheet for the choice "all"', async () => {
    const path = write(temporaryFolder(), 'letters.xlsx', workbook({ Letters: rows, All: rows.slice(0, 2) }));
    expect(await fieldsIn(path, { sheet: 'all' })).toEqual(wanted.slice(0, 1));
    expect((await inspectSource(path)).hasAlikeSheets).toBe(false);
  });

  it('may have titles above the table and empty columns beside it', async () => {
    const shifted = [['', 'Letters of 2025'], [], ...rows.map((row) => ['', ...row])];
    expect(await fieldsIn(write(temporaryFolder(), 'letters.xlsx', workbook({ Letters: shifted })))).toEqual(wanted);
  });

  it('copies a merged cell to each row that it spans', async () => {
    const cell = (place: string, text: string): string => `<c r="${place}" t="inlineStr"><is><t>${text}</t></is></c>`;
    const excel = zipFile({
      'xl/workbook.xml': '<workbook xmlns:r="r"><sheets><sheet name="S" r:id="a"/></sheets></workbook>',
      'xl/_rels/workbook.xml.rels': '<Relationships><Relationship Id="a" Target="worksheets/one.xml"/></Relationships>',
      'xl/worksheets/one.xml':
        `<worksheet><sheetData><row r="1">${cell('A1', 'ward')}${cell('B1', 'text')}</row>` +
        `<row r="2">${cell('A2', 'A')}${cell('B2', 'Knee')}</row><row r="3">${cell('B3', 'Hip')}</row>` +
        `<row r="4">${cell('A4', 'B')}${cell('B4', 'Cough')}</row><row r="5">${cell('B5', 'Rash')}</row></sheetData>` +
        '<mergeCells count="2"><mergeCell ref="A2:A3"/><mergeCell ref="A4:A5"/></mergeCells></worksheet>',
    });
    const shown = (text: string, spans = ''): string =>
      `<table:table-cell${spans}><text:p>${text}</text:p></table:table-cell>`;
    const row = (...cells: readonly string[]): string => `<table:table-row>${cells.join('')}</table:table-row>`;
    const [two, covered] = [' table:number-rows-spanned="2"', '<table:covered-table-cell/>'];
    const table = [
      row(shown('ward'), shown('text')),
      row(shown('A', two), shown('Knee')),
      row(covered, shown('Hip')),
      row(shown('B', two), shown('Cough')),
      row(covered, shown('Rash')),
    ];
    const openDocument = zipFile({
      mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
      'content.xml': `<o:document-content xmlns:o="o" xmlns:table="t" xmlns:text="x"><table:table table:name="S">${table.join('')}</table:table></o:document-content>`,
    });
    for (const [name, content] of [
      ['a.xlsx', excel],
      ['a.ods', openDocument],
    ] as const)
      expect((await fieldsIn(write(temporaryFolder(), name, content))).map((fields) => Object.values(fields))).toEqual([
        ['A', 'Knee'],
        ['A', 'Hip'],
        ['B', 'Cough'],
        ['B', 'Rash'],
      ]);
  });

  it('finds the column names in a two-row header with column groups', async () => {
    const groups = [
      ['id', 'Report', '', 'ward'],
      ['id', 'text', 'size', 'ward'],
      ['1', 'Pain in the knee', '2', 'A'],
      ['2', 'Cough at night', '3', 'B'],
    ];
    const path = write(temporaryFolder(), 'letters.xlsx', workbook({ Letters: groups }));
    expect(await fieldsIn(path)).toEqual([
      { id: '1', text: 'Pain in the knee', size: '2', ward: 'A' },
      { id: '2', text: 'Cough at night', size: '3', ward: 'B' },
    ]);
  });

  it('gives no note about empty trailing cells', async () => {
    const [names = [], ...others] = rows;
    const noted = [[...names, 'remark'], ...others.map((row, index) => (index === 0 ? [...row, 'seen'] : row))];
    const { summary } = await readAll(write(temporaryFolder(), 'letters.xlsx', workbook({ Letters: noted })));
    expect([summary.rows, summary.notes]).toEqual([others.length, []]);
  });

  it('keeps the rows around a single-cell row, and does not treat them as broken lines', async () => {
    const [names = [], ...others] = rows;
    const grouped = [names, ...others.flatMap((row) => [['Ward'], row])];
    const found = await fieldsIn(write(temporaryFolder(), 'letters.xlsx', workbook({ Letters: grouped })));
    expect(found.filter(({ text }) => text !== '')).toEqual(wanted);
  });

  it('reads dates as dates, formulas as their results, and rich text as plain text', async () => {
    const path = write(
      temporaryFolder(),
      'letters.xlsx',
      zipFile({
        'xl/workbook.xml':
          '<x:workbook xmlns:x="x" xmlns:r="r"><x:sheets><x:sheet name="S" r:id="a"/></x:sheets></x:workbook>',
        'xl/_rels/workbook.xml.rels':
          '<Relationships><Relationship Id="a" Target="/xl/worksheets/one.xml"/><Relationship Id="b" TargetMode="External" Target="file:///c:/other.xlsx"/></Relationships>',
        'xl/styles.xml':
          '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="dd/mm/yyyy\\ hh:mm"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="164"/></cellXfs></styleSheet>',
        'xl/sharedStrings.xml':
          '<sst><si><r><t>Knee</t></r><r><t xml:space="preserve"> pain</t></r><rPh><t>x</t></rPh></si><si><t>seen</t></si><si><t>at</t></si><si><t>text</t></si><si><t>sum</t></si></sst>',
        'xl/worksheets/one.xml':
          '<x:worksheet xmlns:x="x"><x:sheetData><x:row r="1"><x:c r="A1" t="s"><x:v>1</x:v></x:c><x:c r="B1" t="s"><x:v>2</x:v></x:c><x:c r="C1" t="s"><x:v>3</x:v></x:c><x:c r="D1" t="s"><x:v>4</x:v></x:c></x:row>' +
          '<x:row r="2"><x:c r="A2" s="1"><x:v>45415</x:v></x:c><x:c r="B2" s="2"><x:v>45415.5</x:v></x:c><x:c r="C2" t="s"><x:v>0</x:v></x:c><x:c r="D2"><x:f>SUM(A1:A9)</x:f><x:v>0.30000000000000004</x:v></x:c></x:row></x:sheetData></x:worksheet>',
      }),
    );
    expect(await fieldsIn(path)).toEqual([
      { seen: '2024-05-03', at: '2024-05-03 12:00:00', text: 'Knee pain', sum: '0.3' },
    ]);
  });

  it('in OpenDocument format is read the same way, ignoring repeated empty rows and cells', async () => {
    const cell = (text: string): string =>
      `<table:table-cell office:value-type="string"><text:p>${text}</text:p></table:table-cell>`;
    const content = `<office:document-content xmlns:office="o" xmlns:table="t" xmlns:text="x"><office:body><office:spreadsheet><table:table table:name="Letters">${rows
      .map(
        (row) =>
          `<table:table-row>${row.map(cell).join('')}<table:table-cell table:number-columns-repeated="1000"/></table:table-row>`,
      )
      .join(
        '',
      )}<table:table-row table:number-rows-repeated="1048573"><table:table-cell/></table:table-row></table:table></office:spreadsheet></office:body></office:document-content>`;
    const path = write(
      temporaryFolder(),
      'letters.ods',
      zipFile({ mimetype: 'application/vnd.oasis.opendocument.spreadsheet', 'content.xml': content }),
    );
    expect(await fieldsIn(path)).toEqual(wanted);
  });

  it('keeps more texts than fit into memory in an encrypted file, and finds each again', async () => {
    const { TextStore } = await import('../../../src-enclave/data/readers/clinical/text-store.ts');
    const store = new TextStore(10_000);
    const texts = Array.from({ length: 20_000 }, (_, index) => `Letter ${index} ${'ü'.repeat(index % 90)}`);
    for (const [index, text] of texts.entries()) expect(store.add(text)).toBe(index);
    for (const index of [0, 19_999, 7, 8, 12_345, 12_344]) expect(store.get(index)).toBe(texts[index]);
    store.close();
  });
});

describe('an invalid workbook is refused quickly', () => {
  it.each([
    [
      'that unpacks to a thousand times its size',
      zipFile(
        { 'xl/workbook.xml': '<workbook/>', 'xl/worksheets/sheet1.xml': 'x' },
        { 'xl/worksheets/sheet1.xml': 4_000_000_000 },
      ),
      /suspiciously large when decompressed/,
    ],
    [
      'that declares a document type',
      zipFile({ 'xl/workbook.xml': '<!DOCTYPE a [<!ENTITY b "c">]><workbook/>', 'xl/_rels/workbook.xml.rels': '<a/>' }),
      /document type declaration/,
    ],
    [
      'that is nested without end',
      zipFile({ 'xl/workbook.xml': '<a>'.repeat(100_000), 'xl/_rels/workbook.xml.rels': '<a/>' }),
      /nested more than 200 levels deep/,
    ],
    ['that is cut off', workbook({ Letters: rows }).subarray(0, 400), /is damaged/],
  ])('%s', async (_, content, message) => {
    const reading = readAll(write(temporaryFolder(), 'letters.xlsx', content));
    await expect(reading).rejects.toMatchObject({ code: 'data-invalid' });
    await expect(reading).rejects.toThrow(message);
  });
});
