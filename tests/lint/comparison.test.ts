// Tests the comparison of `npm run study`: its choice of rows, its tables, and that the manual shows the committed results.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { meanOf } from '../../src-enclave/common/base/sums.ts';
import { chooseRows, type Dataset } from '../bench/comparison/datasets.ts';
import { sentencesOfAbstract } from '../bench/comparison/entity-rows.ts';
import { jackknifed, meanDifference } from '../../src-enclave/common/schemas/results/jackknife.ts';
import { readResults, type Column, type Result } from '../bench/comparison/results.ts';
import { comparisonPage } from '../bench/comparison/table.ts';

const root = join(import.meta.dirname, '../..');
const committed = readResults(join(root, 'docs/comparison.jsonl'));

it('docs/comparison.md shows the committed results', () => {
  expect(readFileSync(join(root, 'docs/comparison.md'), 'utf8')).toBe(comparisonPage(committed));
});

it('the README gives the gain from joining under an even partition, because a skewed one overstates it', () => {
  const mean = (column: Column): string =>
    (
      100 * meanOf(committed.filter((run) => run.dataset === 'ade' && run.column === column).map((run) => run.score))
    ).toFixed(1);
  const readme = readFileSync(join(root, 'README.md'), 'utf8').replaceAll(/\s+/g, ' ');
  expect(readme).toContain(`${mean('local')}% alone and ${mean('plain')}% together`);
  expect(readme).not.toContain(mean('local-skewed'));
});

const meanScore = (values: readonly number[], articles: readonly number[] = [...values.keys()]) =>
  jackknifed(articles, (rows) => meanOf(rows.map((row) => Number(values[row]))));

function result(column: Column, seed: number, right: number, fineTuning = 'kept'): Result {
  const { score, jackknife } = meanScore(Array.from({ length: 40 }, (_, row) => Number(row < right)));
  const facts = {
    dataset: 'rqe',
    rows: '',
    model: '',
    test: {},
    cpuSeconds: null,
    bytes: 0,
    machine: '',
    date: '2026-01-01',
  };
  return { ...facts, column, seed, score, jackknife, fineTuning };
}

it('a table averages seeds, marks a linear model, and pairs runs by their seed', () => {
  const results = [
    result('plain', 1, 30),
    result('plain', 2, 20, 'discarded'),
    result('shielded', 1, 30),
    result('split', 2, 10),
  ];
  // The margin is that of a paired t-test: 2.0227 · √(0.25 · 0.75 / 39).
  expect(comparisonPage(results)).toContain('| plain federated | 62.5† (2) |');
  expect(comparisonPage(results)).toContain('| method 1, LoRA | 0.0 ± 0.0 |\n| method 2, LoRA | **−25.0 ± 14.0** |');
});

it('a published score is shown next to ours, but not among the differences', () => {
  const page = comparisonPage(
    [result('plain', 1, 30), result('split', 1, 20)].map((run) => ({ ...run, dataset: 'sections' })),
  );
  expect(page).toContain('| published | 80 |\n| plain federated | 75.0 (1) |');
  expect(page.match(/published/g)).toHaveLength(1);
});

it('the confidence interval of a difference has 92 to 99% coverage when the rows of an article are correlated', () => {
  const random = createRandom(1, 'articles');
  const articles = Array.from({ length: 120 }, (_, row) => row % 60);
  const run = () => {
    const effects = articles.map(() => random.normal());
    return meanScore(
      articles.map((article) => Number(effects[article]) + 0.3 * random.normal()),
      articles,
    );
  };
  const covered = Array.from({ length: 300 }, () => meanDifference([[run(), run()]])).filter(
    ({ low, high }) => low < 0 && high > 0,
  );
  expect(covered.length).toBeGreaterThanOrEqual(276);
  expect(covered.length).toBeLessThanOrEqual(297);
});

it('an abstract is never split within an entity', () => {
  const spans = [{ start: 19, end: 41, label: 'Disease' }];
  expect(
    sentencesOfAbstract({ id: '1', part: 'test', text: 'He came in. He had St. Louis encephalitis.', spans }),
  ).toMatchObject([
    { text: 'He came in. ', spans: '[]' },
    { text: 'He had St. Louis encephalitis.', spans: '[{"start":7,"end":29,"label":"Disease"}]' },
  ]);
});

describe('the choice of rows', () => {
  const dataset: Dataset = {
    title: 'Notes',
    file: 'notes.csv',
    task: 'classification',
    measure: 'accuracy',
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
