// REDCap's dictionaries and exports, as REDCap, spreadsheets and scripts write them.

import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { planStudy } from '../../../../src-enclave/programs/cli/study/study-choices.ts';
import { readForm } from '../../../../src-enclave/data/forms/read-form.ts';
import { readSchema } from '../../../../src-enclave/data/forms/read-schema.ts';
import { columnsInSchema, selectForm } from '../../../../src-enclave/data/forms/select-form.ts';
import { redcapCell } from '../../../../src-enclave/workflows/runs/fields/redcap-file.ts';
import { fakeContext } from '../../../programs/cli/support/fake-context.ts';
import { caseFile } from '../../../support/form-cases.ts';
import { dictionaryOf, fileOf, readTable } from '../../../support/form-tables.ts';
import { workbook } from '../../../support/zip-file.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

const file = (name: string): string => caseFile('redcap-files-refused', name);
const project = (name: string): string => caseFile('redcap-project', name);

it.each([
  ['raw.csv', 'mixed-line-ends.csv'],
  ['labels.csv', 'dictionary.csv'],
  ['missing-code.csv', 'dictionary.csv'],
  ['from-pandas.csv', 'dictionary.csv'],
  ['raw.csv', 'metadata.json'],
  ['raw.csv', 'same-label-twice.csv'],
  ['raw.csv', 'stray-bar.csv'],
])('reads %s with %s', async (data, schema) => {
  const { names, fields, values } = await readTable(file(data), { schema: file(schema) });
  expect(names).toEqual(['weight', 'smoking', 'symptoms___1', 'symptoms___2']);
  expect(values.slice(3, 5)).toEqual([
    [57.9, 'Never', true, false],
    [data === 'missing-code.csv' ? null : 76.8, 'Former', false, false],
  ]);
  expect((await readTable(file(data), { form: { fields } })).values).toEqual(values);
});

it.each([
  ['weight,symptoms___1', ['weight', 'symptoms___1']],
  ['Smoking status,symptoms', ['smoking', 'symptoms___1', 'symptoms___2']],
])('selects %s', async (label, names) => {
  expect(await readTable(file('raw.csv'), { schema: file('dictionary.csv'), label })).toMatchObject({ names });
});

const rows = [
  ['Variable / Field Name', 'Field Type', 'Field Label', 'Choices', 'Field Note', 'Identifier?'],
  ['record_id', 'text', 'Nummer', '', '', ''],
  ['total', 'radio', 'Größe', '1, 18–65 | 2, über 65', '', ''],
];
const joined = (mark: string, end = '\r\n'): string => rows.map((cells) => cells.join(mark) + end).join('');

it.each([
  ['windows.csv', Buffer.from(joined(';').replace('–', '\u0096'), 'latin1')],
  ['unicode.txt', Buffer.from(`\uFEFF${joined('\t')}`, 'utf16le')],
  ['hint.csv', Buffer.from(`sep=;\r\n${joined(';')};;;;;\r\n`)],
  ['title.csv', Buffer.from(`Hip registry;;;;;\r\r${joined(';', '\r')}`)],
  ['book.xlsx', workbook({ Dictionary: rows })],
])('reads %s from a path and from the app', async (name, bytes) => {
  const path = fileOf([], name);
  writeFileSync(path, bytes);
  for (const schema of [path, { name, base64: bytes.toString('base64') }])
    expect((await readForm({ schema }, null)).form.fields).toMatchObject([
      { name: 'total', title: 'Größe', options: [{ label: '18–65' }, { label: 'über 65' }] },
    ]);
});

it('refuses a table of records as a dictionary, and names the line of a broken row', async () => {
  await expect(readSchema(file('raw.csv'))).rejects.toThrow('neither a JSON Schema nor a REDCap');
  await expect(readSchema(dictionaryOf('a,visit,text,A,,,,,,,,,x'))).rejects.toThrow('line 3');
});

it('cleans labels, numbers choices without codes, and reads grouped limits', async () => {
  const schema = dictionaryOf(
    'size,visit,radio,Size,"1, &gt;&nbsp;5 | 2, Other {size_other} |"',
    'side,visit,dropdown,Side,left | right',
    'cells,visit,text,Cells,,number,"0,5","12,000"',
    'race,visit,checkbox,Race,"1, A | -1, B"',
  );
  const path = fileOf(['letter,size,side,cells,race____1', 'One,&gt; 5,2,7,B', 'Two,Other {size_other},1,8,']);
  expect(await readTable(path, { schema })).toMatchObject({
    fields: [{}, {}, { minimum: 0.5, maximum: 12_000 }, { name: 'race____1' }],
    values: [
      ['> 5', 'right', 7, true],
      ['Other', 'left', 8, false],
    ],
    notes: { 'choices-numbered': { names: 'side' }, 'fields-without-column': { names: 'race___1' } },
  });
});

it('matches repeated headings in their order, and does not guess among them', async () => {
  const schema = dictionaryOf(
    'weight,a,text,First weight,,integer',
    'w2,b,text,Weight,,integer',
    'w3,c,text,Weight,,integer',
  );
  const all = fileOf(['letter,First weight,Weight,Weight', 'One,70,71,72', 'Two,80,81,82']);
  expect((await readTable(all, { schema })).values[0]).toEqual([70, 71, 72]);
  await expect(readTable(fileOf(['letter,Weight', 'One,71']), { schema, label: 'w3' })).rejects.toThrow(
    'shares its label',
  );
});

it('reads a long list of options on request, and writes its codes', async () => {
  const choices = Array.from({ length: 150 }, (_, at) => `${at}, drug${at}`).join('|');
  const schema = dictionaryOf(`drug,visit,dropdown,Drug,"${choices}"`, 'fever,visit,yesno,Fever');
  const path = fileOf(['letter,drug,fever', 'Takes drug7.,7,0', 'Takes drug149.,149,1']);
  expect(await readTable(path, { schema })).toMatchObject({
    names: ['fever'],
    notes: { 'fields-long-list': { names: 'drug' } },
  });
  const { fields, values } = await readTable(path, { schema, label: 'drug' });
  expect(values).toEqual([['drug7'], ['drug149']]);
  expect(fields.flatMap((field) => [redcapCell(field, 'Drug149'), redcapCell(field, 'tea')])).toEqual(['"149"', '']);
});

it('leaves out identifiers and calculated fields, and counts codes for missing data', async () => {
  const schema = project('dictionary.csv');
  expect(await readTable(project('missing-codes.csv'), { schema })).toMatchObject({
    names: ['sex', 'weight', 'smoker', 'packyears', 'shift', 'protein', 'risk___1', 'risk___2'],
    notes: {
      'fields-identifier': { names: 'surname, dob' },
      'fields-calculated': { names: 'heavy' },
      'missing-codes': { count: 1 },
    },
  });
  expect(await readTable(project('export.csv'), { schema, label: 'dob,sex' })).toMatchObject({
    names: ['dob', 'sex'],
    notes: { 'identifiers-learned': { names: 'dob' } },
  });
});

it('needs the confirmation of an identifier in the app and in a study too', async () => {
  const [schema, heads] = [project('dictionary.csv'), ['letter', 'Surname', 'Sex']];
  const declared = await readSchema(schema);
  expect(columnsInSchema(declared, heads, ['letter'])).toEqual(['Sex']);
  expect(selectForm(declared, { heads }).form.fields[0]?.name).toBe('sex');
  expect(selectForm(declared, { heads, confirmed: ['Surname'] }).form.fields[0]?.name).toBe('surname');
  const study = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch,cedar', task: 'fields', schema };
  const { choices, aboutForm } = await planStudy(study, fakeContext());
  expect(JSON.stringify(choices.recipe)).not.toContain('surname');
  expect(aboutForm[0]).toContain('identifiers, so they are left out: surname, dob');
});
