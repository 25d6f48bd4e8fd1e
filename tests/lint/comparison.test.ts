// Tests the comparison of `npm run study`: its choice of rows, its tables, and that the manual shows the committed results.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { chooseRows, type Dataset } from '../bench/comparison/datasets.ts';
import { readResults, type Column, type Result } from '../bench/comparison/results.ts';
import { comparisonPage, scoreTable, summaryTable } from '../bench/comparison/table.ts';

const root = join(import.meta.dirname, '../..');
const committed = readResults(join(root, 'docs/reference/study/runs.jsonl'));
const even = readResults(join(root, 'docs/reference/study/even.jsonl'));
const unpadded = (markdown: string): string => markdown.replaceAll(/([ -])\1+/g, '$1');

it('docs/reference/study/table.md shows the committed results', () => {
  expect(readFileSync(join(root, 'docs/reference/study/table.md'), 'utf8')).toBe(comparisonPage(committed, even));
});

it('the README shows their accuracy', () => {
  expect(unpadded(readFileSync(join(root, 'README.md'), 'utf8'))).toContain(unpadded(summaryTable(committed)));
});

it('the README names the partition, and takes the gain over local-only training from evenly divided rows', () => {
  const readme = readFileSync(join(root, 'README.md'), 'utf8').replaceAll(/\s+/g, ' ');
  const auroc = (column: Column) =>
    even.find((run) => run.dataset === 'ade' && run.column === column)?.test.auroc?.toFixed(2);
  expect(readme).toContain('Dirichlet');
  expect(readme).not.toContain('| local-only');
  expect(readme).toContain(`${auroc('local')} local-only and ${auroc('plain')} federated`);
  expect(summaryTable(committed)).toContain('| CodiEsp cancer | 82.8 | 88.8 | 90.0 | 90.0 | 89.6 |');
});

function result(dataset: string, column: Column, accuracy: number, fineTuning = 'kept'): Result {
  const facts = { seed: 1, rows: '', model: '', cpuSeconds: null, bytes: 0, machine: '', date: '2026-01-01' };
  return { ...facts, dataset, column, test: { accuracy }, fineTuning };
}

it('a table averages seeds, marks a linear model, and gives no mean for an incomplete column', () => {
  const results = [
    result('ade', 'plain', 0.6),
    result('ade', 'plain', 0.8),
    result('rqe', 'plain', 0.9, 'discarded'),
    result('rqe', 'split', 0),
  ];
  expect(unpadded(scoreTable(results, 'accuracy')).split('\n').slice(2)).toEqual([
    '| Adverse drug effects | | | 70.0 | | | | |',
    '| RQE question pairs | | | 90.0† | | | 0.0 | |',
    '| **mean** | | | 80.0 | | | | |',
  ]);
});

describe('the choice of rows', () => {
  const dataset: Dataset = {
    title: 'Notes',
    file: 'notes.csv',
    task: 'classification',
    columns: { text: 'text', label: 'label' },
    group: 'article',
    sizes: { train: 10, validation: 4, test: 6 },
  };
  const rows = Array.from({ length: 60 }, (_, row) => ({ text: `note ${row}`, label: 'yes', article: `${row % 20}` }));

  it('takes one row of each group, whatever the order of the file', () => {
    const chosen = chooseRows(rows, dataset);
    expect(chooseRows(rows.toReversed(), dataset)).toEqual(chosen);
    expect(Object.values(chosen).map((part) => part.length)).toEqual([6, 4, 10]);
    expect(new Set(Object.values(chosen).flatMap((part) => part.map((row) => row['article']))).size).toBe(20);
  });

  it('omits texts with two labels, and says when too few rows remain', () => {
    const contradicted = [0, 20, 40].map((row) => ({ text: `note ${row}`, label: 'no', article: '0' }));
    expect(() => chooseRows([...rows, ...contradicted], dataset)).toThrow(
      'notes.csv has only 9 of 10 rows for the train set.',
    );
  });
});
