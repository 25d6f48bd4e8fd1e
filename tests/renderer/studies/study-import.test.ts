import { expect, it } from 'vitest';
import { formsOf } from '../../../src-renderer/features/dataset-import/import-forms.ts';
import { likelyLabelColumn } from '../../../src-enclave/common/schemas/datasets/study-columns.ts';
import { formsForStudy } from '../../../src-renderer/features/studies/study-import.ts';
import { importView } from '../../support/screens/data-samples.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const recipe = { ...sampleTerms().recipe, task: 'classification' as const, labels: ['chest', 'skin, hair'] };
const forms = formsOf(importView({}, {}), '');

it('takes the study’s task, keeps a label column and leaves the permission to the invitation', () => {
  const columns = { letter: 'text', other: 'pair', ward: 'answer' } as const;
  const filled = formsForStudy({ ...forms, task: { ...forms.task, task: 'pair' }, fields: { columns } }, recipe);
  expect(filled).toMatchObject({ task: { task: 'classification' }, permission: { when: 'later' } });
  expect(filled.fields).toEqual({ columns: { letter: 'text', ward: 'answer' } });
});

it('offers the study’s labels for a file that has none', () => {
  const filled = formsForStudy({ ...forms, fields: { columns: { letter: 'text' } } }, recipe);
  expect(filled.fields.toLabel?.labels).toEqual(['chest', 'skin, hair']);
});

it('proposes the label column that the study’s title or purpose names, unless that is ambiguous', () => {
  const terms = {
    title: 'Pneumonia in letters',
    purpose: 'To find a lung infection.',
    recipe: { labels: ['no', 'yes'] },
  };
  const among = (columns: Record<string, number>) =>
    likelyLabelColumn(
      terms,
      Object.entries(columns).map(([name, distinct]) => ({ name, distinct, identifier: null })),
    );
  expect(among({ letters: 120, smoker: 2, has_Pneumonia: 2 })).toBe('has_Pneumonia');
  expect(among({ smoker: 2, infection: 2 })).toBe('infection');
  expect(among({ pneumonia: 2, infection: 2 })).toBe('pneumonia');
  expect(among({ smoker: 2 })).toBeUndefined();
  expect(among({ pneumonia: 2, earlier_pneumonia: 2 })).toBeUndefined();
});
