import { expect, it } from 'vitest';
import { readForm } from '../../../src-enclave/data/forms/read-form.ts';
import {
  draftsOf,
  fieldProblems,
  newField,
  schemaOf,
  type FieldDraft,
} from '../../../src-renderer/features/forms/field-drafts.ts';

const fields = (...all: Partial<FieldDraft>[]): FieldDraft[] => all.map((one) => ({ ...newField, ...one }));

it('defines fields of every kind in their order, and reopens them', async () => {
  const drafts = fields(
    { title: 'Größe', unit: 'cm', description: 'Without shoes' },
    { title: '2', kind: 'integer' },
    { title: '__proto__', kind: 'boolean' },
    { title: 'Side', kind: 'category', options: 'left, upper; right' },
    { title: 'Day of surgery', kind: 'date' },
    { title: 'Drug', kind: 'text' },
  );
  expect(fieldProblems(drafts, [])).toEqual(drafts.map(() => null));
  const { form } = await readForm({ schema: schemaOf(drafts) }, null);
  expect(form.fields.map(({ name }) => name)).toEqual(['größe', 'field_2', 'proto', 'side', 'day_of_surgery', 'drug']);
  expect(draftsOf(form)).toEqual(drafts);
});

it('names the problem of each field that could not be imported', () => {
  const drafts = fields(
    { title: ' ?' },
    { title: 'Body weight', unit: 'stone' },
    { title: 'bodyWeight' },
    { title: 'Note text' },
    { title: 'Side', kind: 'category', options: 'left, right, Left' },
  );
  expect(fieldProblems(drafts, ['note_text'])).toEqual(['noName', 'unit', 'twice', 'taken', 'options']);
});
