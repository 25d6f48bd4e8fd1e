// Tests that the empty cells of an added file erase nothing, and that its new labels are listed.

import { expect, it } from 'vitest';
import { sayAddition } from '../../../src-enclave/common/i18n/addition-messages.ts';
import type { ColumnUse } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import type { Task } from '../../../src-enclave/common/schemas/tasks/index.ts';
import { planAddition } from '../../../src-enclave/data/registry/additions/plan-addition.ts';
import { growingDataset, letter, letterFile, letters, type Letter } from '../../support/growing-dataset.ts';
import { maskAll } from '../../support/steward.ts';

const datasetOf = async (task: Task, cells: Letter, columns: Record<string, ColumnUse> = { ward: 'answer' }) =>
  await growingDataset({
    task,
    rows: letters(0, 30, cells),
    fields: { columns: { patient: 'person', note: 'text', ...columns } },
    answers: { identifiers: { ...maskAll, confirmedReading: true } },
  });

it.each<[Task, Letter, Record<string, ColumnUse>]>([
  ['classification', {}, {}],
  ['multi-label', { ward: 'J18.9;R05' }, {}],
  ['spans', { ward: '[{"start":0,"end":4,"label":"side"}]' }, {}],
  ['generation', {}, {}],
  ['pair', { other: 'Which ward?' }, { other: 'pair' }],
  ['fields', { other: '51' }, { other: 'answer' }],
])('keeps the stored values of %s, and gives a new row none', async (task, cells, columns) => {
  const site = await datasetOf(task, cells, { ward: 'answer', ...columns });
  const before = await site.rows();
  const summary = await site.add(letters(29, 31, { ward: '', other: ' ' }));
  expect(summary).toMatchObject({ added: 1, changed: 0, unchanged: 1, withoutValue: 2, newLabels: [] });
  expect((await site.rows()).map(({ human }) => human)).toEqual([...before.map(({ human }) => human), null]);
});

it('changes only the fields of a form that have a value', async () => {
  const site = await datasetOf(
    'fields',
    { pulse: '51', rate: '12' },
    { ward: 'answer', pulse: 'answer', rate: 'answer' },
  );
  const summary = await site.add([letter(0, { pulse: '', rate: '14' }), letter(1, { pulse: '', rate: '12' })]);
  expect(summary).toMatchObject({ changed: 1, unchanged: 1 });
  expect((await site.rows())[0]?.human).toEqual(['south', 51, 14]);
});

it('keeps a label whose own column is empty, and removes one whose column says no', async () => {
  const site = await datasetOf('multi-label', { cough: '1', fever: '1' }, { cough: 'answer', fever: 'answer' });
  await site.add([letter(0, { Cough: '', fever: '0' })]);
  expect((await site.rows())[0]?.human).toEqual(['cough']);
});

it('lists new labels, and removes labels only on request', async () => {
  const site = await datasetOf('multi-label', { ward: 'E11.9;R05' });
  const summary = await site.add([letter(0, { ward: '[]' }), letter(30, { ward: 'E119;r05' })]);
  expect(sayAddition(summary, 'en').join(' ')).toContain('new labels: E119.');
  expect((await site.rows())[0]?.source.outcome).toBe('[]');
  const file = letterFile([letter(1, { ward: '' })]);
  const { changed } = await planAddition(site.data, 'letters', file, Date.now(), { emptyMeansNone: true });
  expect(changed).toMatchObject([{ after: { outcome: '[]' } }]);
});
