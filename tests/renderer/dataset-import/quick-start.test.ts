// The answers that the quick start gives to an import, and the columns that it offers as labels.

import { expect, it } from 'vitest';
import { suggestAnswers } from '../../../src-enclave/data/import/suggest.ts';
import { currentStep, importAnswersSchema, noFacts, unsignedImporter } from '../../../src-main/contract/index.ts';
import { quickStartAnswers } from '../../../src-renderer/features/dataset-import/quick-start-answers.ts';
import { columnsOf, possibleLabelColumns } from '../../../src-renderer/features/test-run/test-run-columns.ts';
import { testRunView } from '../../support/screens/test-run-sample.ts';

const column = (name: string, distinct: number, type: 'text' | 'boolean' | 'date' = 'text') => ({
  name,
  type,
  distinct,
  filled: 800,
  averageCharacters: name === 'letter' ? 600 : 8,
  identifier: null,
});
const columns = [
  column('patient_id', 500),
  column('sex', 2),
  column('seen', 12, 'date'),
  column('hospital', 4),
  column('letter', 800),
  column('thrombosis', 2, 'boolean'),
];
const source = { ...testRunView.source, columns };
const suggestions = suggestAnswers(source, 'letters.csv');
const form = {
  reading: { encoding: null, sheet: null },
  description: 'pleural effusion',
  labels: ['yes', 'no'],
  text: 'letter',
  person: 'patient_id',
  name: 'M. Okafor',
};

it('answers every step but the sign-off, and imports only the columns that the form shows', () => {
  const answers = importAnswersSchema.parse(quickStartAnswers(form, { suggestions }, new Set()));
  const state = { answers, facts: { ...noFacts, source } };
  expect([currentStep(state), unsignedImporter(state), answers['sign-off']]).toEqual([null, 'M. Okafor', undefined]);
  expect(answers.fields?.columns).toEqual({ letter: 'text', patient_id: 'person' });
  expect(answers.fields?.toLabel?.description).toBe('pleural effusion');
  expect(new Set(Object.values(answers.identifiers?.decisions ?? {}))).toEqual(new Set(['mask', 'generalise']));
});

it('never replaces a dataset that has the same name', () => {
  const { task } = quickStartAnswers(form, { suggestions }, new Set(['letters', 'letters-2']));
  expect(task).toMatchObject({ dataset: 'letters-3', title: 'letters (3)' });
});

it('offers possible label columns without preselecting one', () => {
  const view = { ...testRunView, source, columns: suggestions.fields?.columns ?? {} };
  expect(columnsOf(view).answer).toBeNull();
  expect(possibleLabelColumns(view)).toEqual(['thrombosis', 'hospital']);
  expect(columnsOf(view, 'thrombosis')).toMatchObject({ text: 'letter', answer: 'thrombosis' });
});
