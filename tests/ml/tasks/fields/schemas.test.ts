// A form comes from a JSON Schema, a REDCap data dictionary or a table's columns, and every refusal names its field.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planStudy } from '../../../../src-enclave/programs/cli/study/study-choices.ts';
import { inForm } from '../../../../src-enclave/data/forms/in-form.ts';
import { loadForms } from '../../../../src-enclave/data/forms/load-forms.ts';
import { readForm } from '../../../../src-enclave/data/forms/read-form.ts';
import { fakeContext } from '../../../programs/cli/support/fake-context.ts';
import { surgeryDictionary } from '../../../support/filled-forms.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

function written(name: string, content: string | object): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

it('reads a JSON Schema as Pydantic writes it', async () => {
  const schema = written('form.json', {
    $defs: { Side: { enum: ['left', 'right'], type: 'string' } },
    properties: {
      ef: { anyOf: [{ type: 'integer', maximum: 90 }, { type: 'null' }], title: 'LVEF (%)', default: null },
      weight: { type: ['number', 'null'], unit: 'kg', multipleOf: 0.1, description: 'On admission' },
      side: { anyOf: [{ $ref: '#/$defs/Side' }, { type: 'null' }] },
      stage: {
        oneOf: [
          { const: 1, title: 'early' },
          { const: 2, title: 'late' },
        ],
      },
      surgery: { type: 'string', format: 'date' },
      fever: { type: 'boolean' },
      drug: { type: 'string' },
    },
  });
  expect((await readForm({ schema }, null)).form.fields).toEqual([
    { name: 'ef', title: 'LVEF (%)', type: 'number', unit: '%', decimals: 0, maximum: 90 },
    { name: 'weight', description: 'On admission', type: 'number', unit: 'kg', decimals: 1 },
    { name: 'side', type: 'category', options: [{ label: 'left' }, { label: 'right' }] },
    {
      name: 'stage',
      type: 'category',
      options: [
        { label: 'early', code: '1' },
        { label: 'late', code: '2' },
      ],
    },
    { name: 'surgery', type: 'date' },
    { name: 'fever', type: 'boolean' },
    { name: 'drug', type: 'text' },
  ]);
});

it('reads a REDCap data dictionary, and names the fields that it leaves out', async () => {
  const schema = written('dictionary.csv', surgeryDictionary);
  const { form, notes } = await readForm({ schema }, null);
  expect(form).toMatchObject({
    recordId: 'record_id',
    fields: [
      { name: 'weight_kg', title: 'Weight', unit: 'kg', decimals: 1, minimum: 30, maximum: 250, hasDecimalComma: true },
      { type: 'date' },
      {
        options: [
          { code: '1', label: 'left' },
          { code: '2', label: 'right' },
        ],
      },
      { type: 'boolean' },
      { type: 'text' },
    ],
  });
  expect(notes).toMatchObject([{ code: 'fields-skipped', args: { names: 'bmi' } }]);
  await expect(readForm({ schema, label: 'side,bmi' }, null)).rejects.toThrow('"bmi" has the REDCap type calc');
});

it.each([
  [{ type: 'number', unit: 'furlong' }, 'has the unknown unit "furlong"'],
  [{ type: 'array' }, 'has the type array'],
  [{ type: 'number', minimum: 'low' }, 'has an invalid minimum'],
  [{ $ref: '#/$defs/Gone' }, 'has a $ref that cannot be resolved'],
  [{ anyOf: [{ type: 'number' }, { type: 'boolean' }] }, 'has several types'],
  [{ enum: ['a', 'A'] }, 'is invalid (options'],
])('refuses the property %j by name', async (size, problem) => {
  const schema = written('form.json', { properties: { size } });
  await expect(readForm({ schema }, null)).rejects.toMatchObject({
    code: 'option-invalid',
    message: expect.stringContaining(`The field "size" ${problem}`),
  });
});

it.each([
  ['size', 'data-invalid', /^The field "size" in line 4 of t\.csv has values of mixed types(?!.*Meier)/],
  ['blank', 'data-invalid', /"blank" is empty in every row/],
  ['gone', 'option-invalid', /"gone" has no column in t\.csv/],
])('refuses the column %s by name', async (label, code, message) => {
  const path = written('t.csv', 'text,size,blank\na,1.5,\nb,2,\nc,ask Meier,\n');
  const options = { path, task: 'fields', text: 'text', label, split: '80/0/20', seed: 1 } as const;
  await expect(loadForms(options, {})).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
});

it.each([
  [{ epsilon: '3' }, '--epsilon'],
  [{ rounds: '2' }, '--rounds'],
  [{ cut: '2' }, '--cut'],
  [{ together: 'rounds' }, '--mode rounds'],
  [{ channel: 'pad' }, '--channel'],
  [{ aggregate: 'median' }, '--aggregate'],
  [{ schema: undefined }, '--schema'],
])('refuses a study with %j', async (flags, named) => {
  const study = { title: 'T', office: 'O', purpose: 'P', hospitals: 'ash,birch,cedar', task: 'fields' };
  const planned = planStudy({ ...study, schema: written('d.csv', surgeryDictionary), ...flags }, fakeContext());
  await expect(planned).rejects.toMatchObject({ code: 'option-invalid', message: expect.stringContaining(named) });
});

it('infers text instead of a category if an option holds an identifier', async () => {
  const rows = Array.from(
    { length: 12 },
    (_, row) => `Letter ${row},${row % 2 ? 'left,anna@example.org' : 'right,none'}`,
  );
  const path = written('forms.csv', ['letter,side,contact', ...rows].join('\n'));
  const { form } = await readForm({ label: 'side,contact' }, { path, options: { named: ['letter'] } });
  expect(form.fields.map(({ type }) => type)).toEqual(['category', 'text']);
});

it('does not decode a stored category again if its labels look like codes', async () => {
  const options = [1, 2, 3, 4].map((grade) => ({ code: String(grade - 1), label: String(grade) }));
  const form = { fields: [{ name: 'grade', type: 'category' as const, options }] };
  const rows = Array.from({ length: 30 }, (_, row) => `Grade ${1 + (row % 3)} in bed ${row},${row % 3}`);
  const path = written('grades.csv', ['letter,grade', ...rows].join('\n'));
  const dataset = await loadForms({ path, task: 'fields', text: 'letter', split: '80/0/20', seed: 1, form }, {});
  const valuesOf = ({ examples }: typeof dataset) => examples.train.map(({ annotations }) => annotations?.[0]?.value);
  expect(new Set(valuesOf(dataset))).toEqual(new Set(['1', '2', '3']));
  expect(valuesOf(inForm(dataset))).toEqual(valuesOf(dataset));
});

const loaded = async (lines: readonly string[], more: object) =>
  await loadForms(
    { path: written('t.csv', lines.join('\n')), task: 'fields', text: 'letter', split: '80/0/20', seed: 1, ...more },
    {},
  );
const rowsOf = (count: number, row: (at: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => row(at));

it('infers an option only if five people have it', async () => {
  const lines = ['letter,id,ward', ...rowsOf(30, (at) => `Bed ${at},p${at >> 1},${at < 8 ? 'hospice' : 'surgery'}`)];
  expect((await loaded(lines, { label: 'ward' })).form?.fields[0]?.type).toBe('category');
  expect((await loaded(lines, { label: 'ward', person: 'id' })).form?.fields[0]?.type).toBe('text');
});

it('takes a unit from the letters only if they agree on it', async () => {
  const row = (at: number): string =>
    `Weight ${at < 3 ? '154 lb' : `${70 + at} kg`}. Dose ${at + 2} ${at % 2 ? 'mg' : 'ml'}.,${at < 3 ? 69.9 : 70 + at},${at + 2}`;
  const { form } = await loaded(['letter,weight,dose', ...rowsOf(20, row)], { label: 'weight,dose' });
  expect(form?.fields).toEqual([
    { name: 'weight', type: 'number', unit: 'kg', decimals: 1, hasFreeDecimals: true },
    { name: 'dose', type: 'number', decimals: 0, hasFreeDecimals: true },
  ]);
});

it('takes no decimal places from the rows with differential privacy', async () => {
  const lines = ['letter,size', ...rowsOf(40, (at) => `Size ${at}.125,${at}.125`)];
  const schema = written('form.json', { properties: { size: { type: 'number' } } });
  expect((await loaded(lines, { schema })).form?.fields).toMatchObject([{ decimals: 3 }]);
  expect((await loaded(lines, { schema, splitsByHash: true })).form?.fields).toMatchObject([{ decimals: 2 }]);
});

it('leaves out empty forms, unless a cell says "not stated" or the form is short', async () => {
  const lines = [
    'letter,a,b,c',
    ...rowsOf(20, (at) => `Bed ${at},${at < 4 ? ',,' : at < 6 ? ',not stated,' : `${at},2,3`}`),
  ];
  const [long, short] = [await loaded(lines, { label: 'a,b,c' }), await loaded(lines, { label: 'a,b' })];
  expect([long, short].map(({ examples }) => Object.values(examples).flat().length)).toEqual([16, 20]);
  expect(long.notes).toMatchObject([{ code: 'forms-unfilled', args: { count: 4 } }]);
  const schema = written('form.json', {
    properties: Object.fromEntries(['a', 'b', 'c'].map((name) => [name, { type: 'integer' }])),
  });
  await expect(loaded(lines.slice(0, 5), { schema })).rejects.toThrow('the form is empty in all rows');
});
