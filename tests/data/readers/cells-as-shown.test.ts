// A cell is what a person sees in it, and what a sheet hides is not read unless it is asked for.

import { parquetWriteBuffer } from 'hyparquet-writer';
import { describe, expect, it } from 'vitest';

import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { decimalText } from '../../../src-enclave/data/readers/tables/parquet-decimals.ts';
import { readRecords } from '../../../src-enclave/data/readers/read-records.ts';
import { formattedWorkbook, openDocument, type Row } from '../../support/formatted-workbook.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { zipFile } from '../../support/zip-file.ts';
import { fieldsIn, readAll, write, type Content } from './reading.ts';

const saved = (name: string, content: Content): string => write(temporaryFolder(), name, content);
const named = { named: ['value', 'note'] };

describe('a number in Excel', () => {
  it.each([
    ['4711', '00000000', '00004711'],
    ['12345678', '000\\-00\\-0000', '012-34-5678'],
    ['12', '"P-"0000', 'P-0012'],
    ['48211', 49, '48211'],
    ['48211', '@', '48211'],
    ['48211', 48, '48.2E+3'],
    ['0.45', 9, '45%'],
    ['0.4567', '0.0%', '45.7%'],
    ['1.25', 46, '30:00:00'],
    ['2.5', '[h]:mm', '60:00'],
    ['0.001', 45, '01:26'],
    ['0.5', 21, '12:00:00'],
    ['-0.5', 21, '-12:00:00'],
    ['12.5', '0.0 "mg"', '12.5 mg'],
    ['3', '0 "days"', '3 days'],
    ['1234.5', 4, '1,234.50'],
    ['0', '"yes";;"no"', 'no'],
    ['4827361940572619483', 0, '4827361940572619483'],
    ['4827361940572619483', 1, '4827361940572619483'],
    ['4.8273619405E+10', 11, '48273619405'],
    ['45415', '[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy', '2024-05-03'],
    ['45415', 31, '2024-05-03'],
    ['7', 'Standard', '7'],
    ['7', '0'.repeat(100_000), '7'],
  ])('%s in format %#', async (stored, format, shown) => {
    const path = saved(
      'a.xlsx',
      formattedWorkbook([
        ['value', 'note'],
        [[stored, format], 'Cough'],
      ]),
    );
    expect(await fieldsIn(path, named)).toEqual([{ value: shown, note: 'Cough' }]);
  });

  it('counts days from 1904, whatever the extensions of the workbook say', async () => {
    const settings = '<workbookPr date1904="1"/><extLst><x14:workbookPr defaultImageDpi="32767"/></extLst>';
    const path = saved(
      'a.xlsx',
      formattedWorkbook(
        [
          ['value', 'note'],
          [['43890', 14], 'Cough'],
        ],
        settings,
      ),
    );
    expect(await fieldsIn(path, named)).toEqual([{ value: '2024-03-01', note: 'Cough' }]);
  });
});

it('leaves out the phonetic guide of a cell', async () => {
  const cell = (inner: string): string => `<row><c t="inlineStr"><is>${inner}</is></c></row>`;
  const path = saved(
    'a.xlsx',
    zipFile({
      'xl/workbook.xml': '<workbook xmlns:r="r"><sheets><sheet name="S" r:id="a"/></sheets></workbook>',
      'xl/_rels/workbook.xml.rels': '<Relationships><Relationship Id="a" Target="worksheets/one.xml"/></Relationships>',
      'xl/worksheets/one.xml': `<worksheet>${cell('<t>note</t>')}${cell('<t>Fever</t><rPh><t>PHON</t></rPh>')}${cell('<t>Rash</t>')}</worksheet>`,
    }),
  );
  expect(await fieldsIn(path)).toEqual([{ note: 'Fever' }, { note: 'Rash' }]);
});

const text = (shown: string): string => `<table:table-cell><text:p>${shown}</text:p></table:table-cell>`;
const row = (cells: string, visibility = 'visible'): string =>
  `<table:table-row table:visibility="${visibility}">${cells}</table:table-row>`;
const table = (name: string, rows: readonly string[], style = 'shown'): string =>
  `<table:table table:name="${name}" table:style-name="${style}">${rows.join('')}</table:table>`;

it.each([
  ['float', '4711', '00004711', '00004711'],
  ['float', '12', 'P-0012', 'P-0012'],
  ['float', '0.5', '0,5', '0.5'],
  ['float', '123456789012345', '1.23457E+14', '123456789012345'],
  ['float', '4827361940572619483', '4.82736E+18', '4827361940572619483'],
  ['float', '7', '', '7'],
  ['percentage', '0.45', '45%', '45%'],
  ['percentage', '0.45', '', '45%'],
])('an OpenDocument %s, %s shown as "%s", is read as %s', async (type, value, shown, wanted) => {
  const cell = `<table:table-cell office:value-type="${type}" office:value="${value}"><text:p>${shown}</text:p></table:table-cell>`;
  const path = saved('a.ods', openDocument(table('S', [row(text('value') + text('note')), row(cell + text('Cough'))])));
  expect(await fieldsIn(path, named)).toEqual([{ value: wanted, note: 'Cough' }]);
});

describe('64-bit IDs keep their digits', () => {
  it.each([
    [
      'a.jsonl',
      '{"id":4827361940572619483,"of":{"id": -9007199254740993},"n":0.5,"text":"seen :1234567890123456789"}\n',
    ],
    [
      'a.json',
      '[{"id":4827361940572619483.0,"of":{"id":\n-9007199254740993},"n":0.5,"text":"seen :1234567890123456789"}]',
    ],
  ])('in %s', async (name, content) => {
    expect(await fieldsIn(saved(name, content))).toEqual([
      { id: '4827361940572619483', 'of.id': '-9007199254740993', n: '0.5', text: 'seen :1234567890123456789' },
    ]);
  });

  it('in Parquet decimals', async () => {
    const decimal = { converted_type: 'DECIMAL', repetition_type: 'OPTIONAL' } as const;
    const bytes = parquetWriteBuffer({
      columnData: [
        { name: 'id', data: [4_827_361_940_572_619_483n, null] },
        { name: 'dose', data: [-5n, 1200n] },
        { name: 'text', data: ['Cough', 'Rash'] },
      ],
      schema: [
        { name: 'root', num_children: 3 },
        { name: 'id', type: 'FIXED_LEN_BYTE_ARRAY', type_length: 16, precision: 38, scale: 0, ...decimal },
        { name: 'dose', type: 'INT64', precision: 18, scale: 2, ...decimal },
        { name: 'text', type: 'BYTE_ARRAY', converted_type: 'UTF8', repetition_type: 'OPTIONAL' },
      ],
    });
    const path = saved('a.parquet', new Uint8Array(bytes));
    expect(await fieldsIn(path)).toEqual([
      { id: '4827361940572619483', dose: '-0.05', text: 'Cough' },
      { id: '', dose: '12', text: 'Rash' },
    ]);
    expect(decimalText(900_719_925_474_099_301n, 2)).toBe('9007199254740993.01');
  });
});

describe('hidden rows and sheets', () => {
  const people = [
    ['P-1', 'yes'],
    ['P-2', 'no'],
    ['P-3', 'yes'],
    ['P-4', 'no'],
  ];
  const header = ['patient', 'consent'];
  const filtered = {
    'a.xlsx': formattedWorkbook([header, ...people.map((cells) => (cells[1] === 'no' ? { hidden: cells } : cells))]),
    'a.ods': openDocument(
      table('S', [
        row(header.map(text).join('')),
        ...people.map((cells, at) => row(cells.map(text).join(''), ['visible', 'filter', 'visible', 'collapse'][at])),
      ]),
    ),
  };

  it.each(Object.entries(filtered))('rows of %s are left out and counted, or read when asked', async (name, bytes) => {
    const path = saved(name, bytes);
    const found: [string | undefined, number][] = [];
    for await (const { fields, row: number } of readRecords(path)) found.push([fields.get('patient'), number]);
    // A split file names rows by their place in the sheet, whatever the filter is.
    expect(found).toEqual([
      ['P-1', 0],
      ['P-3', 2],
    ]);
    expect((await inspectSource(path)).notes).toMatchObject([{ code: 'hidden-rows', args: { count: 2 } }]);
    const { records, summary } = await readAll(path, { hiddenRows: 'read' });
    expect(records).toHaveLength(4);
    expect(summary.notes).toMatchObject([{ code: 'hidden-rows-read', args: { count: 2 } }]);
  });

  it('may fill the start of a sheet, but a sheet with only hidden rows is refused', async () => {
    const hidden = Array.from({ length: 1200 }, (_, at): Row => ({ hidden: [`P-${at}`, 'Cough. '.repeat(150)] }));
    const late = saved('a.xlsx', formattedWorkbook([['patient', 'note'], ...hidden, ['P-x', 'Rash']]));
    expect((await inspectSource(late)).rowsSampled).toBe(1);
    const none = saved('a.xlsx', formattedWorkbook([['patient', 'note'], ...hidden.slice(0, 3)]));
    await expect(fieldsIn(none)).rejects.toThrow(/3 rows are hidden in the sheet/);
  });

  it('a hidden OpenDocument sheet is skipped and reported', async () => {
    const style = '<style:style style:name="h"><style:table-properties table:display="false"/></style:style>';
    const rowsOf = (name: string, value: string): string[] =>
      [text('patient') + text(name), text('P-1') + text(value)].map((cells) => row(cells));
    const keys = table('Keys', rowsOf('name', 'Petra Quillfeld'), 'h');
    const path = saved('a.ods', openDocument(style + keys + table('Notes', rowsOf('note', 'Cough'))));
    expect(await fieldsIn(path)).toEqual([{ patient: 'P-1', note: 'Cough' }]);
    expect((await inspectSource(path)).notes).toContainEqual(
      expect.objectContaining({ code: 'hidden-sheets', args: { sheets: 'Keys', count: 1 } }),
    );
    expect(await fieldsIn(path, { sheet: 'Keys' })).toEqual([{ patient: 'P-1', name: 'Petra Quillfeld' }]);
    await expect(fieldsIn(saved('a.ods', openDocument(style + keys)))).rejects.toThrow(
      /All sheets of a.ods are hidden/,
    );
  });
});
