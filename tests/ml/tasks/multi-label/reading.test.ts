// Several labels for each text, in all the forms that they are exported in.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { suggestAnswers } from '../../../../src-enclave/data/import/suggest.ts';
import { loadDataset, type DatasetOptions, type TaskDataset } from '../../../../src-enclave/data/rows/task-data.ts';
import { importAnswerSchemas } from '../../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { areLists, labelsInCell } from '../../../../src-enclave/common/schemas/tasks/multi-label/label-lists.ts';
import { sourceFacts } from '../../../../src-enclave/data/registry/source-facts.ts';
import { withLabels } from '../../../../src-enclave/workflows/runs/run-data.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const codes = ['E11', 'I10', 'J45'];
const wanted = Array.from({ length: 24 }, (_, row) => codes.filter((_code, at) => (row >> at) & 1));
const note = (row: number): string => `Seen on the ward in week ${row} and sent home`;

function written(name: string, lines: readonly string[]): string {
  const path = join(temporaryFolder(), name);
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}

const table = (heads: string, cells: (own: readonly string[], row: number) => string): string =>
  written('notes.csv', [`id,note,${heads}`, ...wanted.map((own, row) => `${row},${note(row)},${cells(own, row)}`)]);
const inCells = (cell: (own: readonly string[]) => string): string => table('codes', (own) => `"${cell(own)}"`);
const ticked = (yes: string, no: string): string =>
  table(codes.join(), (own) => codes.map((code) => (own.includes(code) ? yes : no)).join());

const load = (path: string, more: Partial<DatasetOptions> = {}): Promise<TaskDataset> =>
  loadDataset({ path, task: 'multi-label', text: 'note', label: 'codes', split: '80/20', seed: 1, ...more });

const labelsByRow = ({ examples, labels }: TaskDataset) =>
  Object.values(examples)
    .flat()
    .toSorted((a, b) => a.row - b.row)
    .map(({ annotations = [] }) => annotations.map(({ label }) => labels[label]));

const secondTable = (id: (row: number) => string) => ({
  path: written('codes.csv', [
    'stay,codes',
    ...wanted.flatMap((own, row) => own.map((code) => `${id(row)},${code}`)),
    '99,I10',
  ]),
  id: 'id=stay',
});

it.each<readonly [string, () => Promise<TaskDataset>]>([
  [
    'lists in JSON',
    () =>
      load(
        written(
          'a.jsonl',
          wanted.map((own, row) => JSON.stringify({ note: note(row), codes: own })),
        ),
      ),
  ],
  ['semicolons, in any order and twice', () => load(inCells((own) => [...own.toReversed(), ...own].join('; ')))],
  ['commas', () => load(inCells((own) => own.join(', ')))],
  ['blanks between codes', () => load(inCells((own) => own.join(' ')))],
  ['lists as pandas saves them', () => load(inCells((own) => `[${own.map((code) => `'${code}'`).join(', ')}]`))],
  ['a column for each', () => load(ticked('1', '0'), { label: 'E11, I10,J45' })],
  ['crosses in all other columns', () => load(ticked('x', ''), { label: '*1*,j*' })],
  [
    'columns of codes',
    () =>
      load(
        table('dx1,dx2,dx3', (own) => codes.map((_, at) => own[at] ?? '').join()),
        { label: 'dx*' },
      ),
  ],
  [
    'a second table',
    () =>
      load(
        table('ward', () => 'A'),
        { labelTable: secondTable((row) => `${row}.0`) },
      ),
  ],
])('reads %s', async (_, read) => {
  const dataset = await read();
  expect(labelsByRow(dataset)).toEqual(wanted);
  expect(dataset.notes).toContainEqual(expect.objectContaining({ code: 'labels-none', args: { count: 3 } }));
});

it('reads a single yes/no column as one label', async () => {
  expect((await load(ticked('1', '0'), { label: 'I10' })).labels).toEqual(['I10']);
});

it('keeps a comma within a label if semicolons separate the labels', async () => {
  const { labels } = await load(inCells((own) => own.map((code) => `${code}, chronic`).join(';')));
  expect(labels).toEqual(codes.map((code) => `${code}, chronic`));
  expect(labelsInCell('{I10,"Asthma, mild"}', false)).toEqual(['I10', 'Asthma, mild']);
  expect(labelsInCell('[{"code":"I10","display":"Hypertension"},4019]', false)).toEqual(['I10', '4019']);
});

it('says which labels are rare, which are left out, and which belong to no text', async () => {
  const path = table('codes', (own, row) => [...own, ...(row === 5 ? ['Q90'] : [])].join(';'));
  const all = await load(path, { split: '100/0' });
  expect(all.notes.at(-1)?.message).toMatch(/^1 of 4 labels has fewer than 10 training rows.*: Q90\.$/);
  for (const some of [await load(path, { labels: ['I10', 'X'] }), withLabels(all, ['I10', 'X'])]) {
    expect(labelsByRow(some)).toEqual(wanted.map((own) => own.filter((code) => code === 'I10')));
    expect(some.notes).toContainEqual(expect.objectContaining({ code: 'labels-others', args: { count: 3 } }));
  }
  const { notes } = await load(path, { labelTable: secondTable(String) });
  expect(notes.map(({ message }) => message)).toContain(
    '1 ID in codes.csv does not match any text. Its labels are left out.',
  );
});

it.each<readonly [RegExp, () => Promise<TaskDataset>]>([
  [
    /Line 7 of notes.csv has a value other than yes or no in the column "b"/,
    () =>
      load(
        table('a,b', (_, row) => `1,${row === 5 ? -1 : 0}`),
        { label: 'a,b' },
      ),
  ],
  [/no column "K\*"\. Its columns are: id, note, E11/, () => load(ticked('1', '0'), { label: 'E11,K*' })],
  [
    /"stay" in codes.csv matches .*"id" in notes.csv/,
    () => load(ticked('1', '0'), { labelTable: secondTable((row) => `s${row}`) }),
  ],
  [
    /not among the 2 known labels/,
    () =>
      load(
        inCells((own) => own.join(';')),
        { labels: ['X', 'Y'] },
      ),
  ],
  [
    /contains lists of labels.*--task multi-label/,
    () =>
      load(
        inCells((own) => own.join('|')),
        { task: 'classification' },
      ),
  ],
])('refuses with %s', async (message, read) => {
  await expect(read()).rejects.toThrow(message);
});

it.each([
  [['I10;E11', 'I10', 'J45'], true],
  [['asthma, diabetes', 'diabetes', 'asthma'], true],
  [['["a","b"]', '["c"]'], true],
  [['Diabetes, type 1', 'Diabetes, type 2', 'Diabetes'], false],
  [['Carcinoma, left', 'Carcinoma, right', 'Adenoma, left', 'Adenoma, right'], false],
  [['T1 N0', 'T1 N1', 'T2 N0', 'T2 N1'], false],
  [['benign; no follow-up', 'malignant'], false],
  [['benign; no follow-up', 'benign; follow-up', 'malignant'], false],
  [['1,0', '1,5', '2,0', '0,5', '0,0'], false],
])('detects whether the cells %j are lists: %s', (cells, are) => {
  expect(areLists(cells)).toBe(are);
});

it('suggests the task for a column of lists', async () => {
  const facts = await sourceFacts(
    inCells((own) => own.join('; ')),
    importAnswerSchemas.source.parse({}),
  );
  expect(suggestAnswers(facts, 'notes.csv')).toMatchObject({
    task: { task: 'multi-label' },
    fields: { columns: { note: 'text', codes: 'answer' } },
  });
});
