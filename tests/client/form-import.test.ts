// An import takes its form from a schema, keeps letters whose forms are not filled in, and records whether the form was inferred.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ImportAnswer } from '../../src-enclave/protocol/datasets/import-steps.ts';
import { keepForms, saveForm } from '../../src-enclave/registry/reviewed-forms.ts';
import { unprotectedLabelsNote } from '../../src-enclave/runs/plan/dp-labels.ts';
import { asJsonLines, filledLetters, letterColumns, surgeryDictionary } from '../support/filled-forms.ts';
import { serviceIn } from '../support/label-service.ts';
import { importFile, pilotApproval, pilotStudy, questionAnswers } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const task = { task: 'fields', dataset: 'hips', title: 'Hips', noun: 'letter', description: '', licence: '' } as const;
const columns = { patient: 'person', text: 'text' } as const;
const schemaOf = (properties: object) => ({ name: 'form.json', text: JSON.stringify({ properties }) });

async function setUp() {
  const { data, service } = await serviceIn(temporaryFolder());
  const path = join(temporaryFolder(), 'hips.jsonl');
  writeFileSync(path, asJsonLines(filledLetters(40)));
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const imported = async (fields: ImportAnswer<'fields'>) =>
    await importFile(data, path, questionAnswers({ task, fields }));
  const load = async () => await data.datasets.load('hips', null, new Set());
  return { data, path, imports: service.handlers.imports, imported, load };
}

it('matches the columns to a schema, and refuses an invalid field by name and a path', async () => {
  const { data, path, imports } = await setUp();
  const { id } = await data.imports.begin(path);
  const answer = async (schema: ImportAnswer<'fields'>['schema']) =>
    await imports.answer({ id, answers: { fields: { columns, schema } } });
  await expect(answer(schemaOf({ weight_kg: { type: 'number', unit: 'stone' } }))).rejects.toThrow(
    'The field "weight_kg" has the unknown unit "stone"',
  );
  await expect(answer(path)).rejects.toMatchObject({ code: 'option-invalid' });
  expect((await data.imports.view(id)).answers.fields).toBeUndefined();
  const { schemaColumns } = await answer({ name: 'dictionary.csv', text: surgeryDictionary });
  expect(schemaColumns).toEqual(['weight_kg', 'surgery', 'side', 'fever', 'drug']);
});

it('allows differential privacy only for a dataset whose form a schema defines', async () => {
  const { imported, load } = await setUp();
  const options = { splitsByHash: true, labels: null, split: null, data: null, dataset: 'hips' } as const;
  await imported({ columns: letterColumns });
  await expect(unprotectedLabelsNote(options, await load())).rejects.toThrow('Import the table again with a schema');
  const schema = schemaOf({ weight_kg: { type: 'number' } });
  const { form, declaredForm } = await imported({ columns: { ...columns, weight_kg: 'answer' }, schema });
  expect([form?.fields, declaredForm?.fields]).toMatchObject([[{ decimals: 1 }], [{ decimals: 2 }]]);
  expect(await unprotectedLabelsNote(options, await load())).toBeNull();
});

it('imports letters without values, and learns only from the forms that were then reviewed', async () => {
  const { data, imported, load } = await setUp();
  const { rows } = await imported({ columns, schema: schemaOf({ height: { type: 'integer', unit: 'cm' } }) });
  expect(rows.train + rows.validation + rows.test).toBe(40);
  await expect(load()).rejects.toMatchObject({ code: 'data-empty', message: expect.stringContaining('Review') });
  for (let row = 0; row < 10; row++) {
    const entries = [{ name: 'height', entry: row < 4 ? '170' : '' }];
    await saveForm(data, { dataset: 'hips', version: 1, row, by: 'J. Lindqvist', entries }, Date.now());
  }
  await keepForms(data, 'hips', Date.now());
  const { examples, notes } = await load();
  const learned = Object.values(examples).flat();
  expect([learned.length, learned.filter(({ annotations }) => annotations?.length === 0).length]).toEqual([10, 6]);
  expect(notes).toContainEqual(expect.objectContaining({ code: 'forms-unfilled', args: { count: 30 } }));
});
