// A hospital's file may change between two rounds. Whatever happens to it, a row that was trained on never tests.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KeptRows } from '../../../src-enclave/programs/hospital/persistent-split.ts';
import { loadDataset, type TaskDataset } from '../../../src-enclave/data/rows/task-data.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function joined(folder: string, rows: readonly string[]): Promise<{ data: TaskDataset; change: string | null }> {
  const path = join(folder, 'rows.csv');
  const lines = rows.map((row, index) => `question ${row},answer ${row},${index % 2 === 0}`);
  writeFileSync(path, ['first,second,same', ...lines].join('\n'));
  const kept = await KeptRows.open(folder);
  const data = await loadDataset({
    path,
    task: 'pair',
    text: 'first',
    pair: 'second',
    label: 'same',
    labels: ['false', 'true'],
    split: '80/10/10',
    seed: 1,
    study: { labelOf: new Map(), divide: kept.divide },
  });
  await kept.save();
  return { data, change: kept.change };
}

const textsOf = ({ examples }: TaskDataset, part: 'train' | 'validation' | 'test'): ReadonlySet<string> =>
  new Set(examples[part].map(({ first }) => first));

const names = Array.from({ length: 60 }, (_, index) => String(index));

it('rows stay in their split when rows are added, removed, restored or reordered', async () => {
  const exports = fc.array(fc.shuffledSubarray(names, { minLength: 20 }), { minLength: 2, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(exports, async (versions) => {
      const folder = temporaryFolder();
      const trained = new Set<string>();
      const tested = new Set<string>();
      for (const version of versions) {
        const { data } = await joined(folder, version);
        for (const text of textsOf(data, 'train')) trained.add(text);
        for (const text of [...textsOf(data, 'validation'), ...textsOf(data, 'test')]) tested.add(text);
        expect(data.examples.train.length + data.examples.validation.length + data.examples.test.length).toBe(
          version.length,
        );
      }
      expect([...tested].filter((text) => trained.has(text))).toEqual([]);
    }),
    { numRuns: 12, seed: 26 },
  );
});

it('describes how the rows have changed, and says nothing if they have not', async () => {
  const folder = temporaryFolder();
  expect((await joined(folder, names.slice(0, 40))).change).toBeNull();
  expect((await joined(folder, names.slice(0, 40))).change).toBeNull();
  expect((await joined(folder, names.slice(3, 41))).change).toMatch(/1 row is new and 3 rows are missing\./);
});

it('refuses a damaged record of the splits, with an explanation', async () => {
  const folder = temporaryFolder();
  await joined(folder, names);
  writeFileSync(join(folder, 'rows.json'), '{');
  await expect(joined(folder, names)).rejects.toMatchObject({
    code: 'run-invalid',
    message: /is damaged.*which rows are in the training, validation and test sets/,
  });
});

it('rows stay in their split if their text changes, for example through newer redaction', async () => {
  const folder = temporaryFolder();
  const rowsOf = ({ examples }: TaskDataset) =>
    Object.values(examples).map((part) => new Set(part.map(({ row }) => row)));
  const before = await joined(folder, names);
  const after = await joined(
    folder,
    names.map((name, index) => (index % 7 === 0 ? name : `${name} [NAME]`)),
  );
  expect(rowsOf(after.data)).toEqual(rowsOf(before.data));
});
