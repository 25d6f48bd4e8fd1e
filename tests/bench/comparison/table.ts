// Renders the results of the comparison as Markdown.

import { meanOf } from '../../../src-enclave/common/base/sums.ts';
import { datasets } from './datasets.ts';
import { columns, columnTitles, type Column, type Result, type Scores } from './results.ts';

type Figure = (result: Result) => number | null | undefined;

const percent = (share: number | undefined): number | undefined => share && 100 * share;
const score =
  (name: keyof Scores): Figure =>
  ({ test }) =>
    percent(test[name]);
const cell = (value: number, digits: number): string => (Number.isNaN(value) ? '' : value.toFixed(digits));

function markdown(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const alignment = head.map((_, place) => (place === 0 ? '---' : '---:'));
  return [head, alignment, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** Returns the mean over the seeds, or NaN if nothing was measured. */
function meanFigure(runs: readonly Result[], figure: Figure): number {
  const values = runs.flatMap((run) => figure(run) ?? []);
  return values.length === 0 ? Number.NaN : meanOf(values);
}

/** Returns the datasets that have the figure, each with its runs in a column. */
function measured(results: readonly Result[], figure: Figure) {
  return Object.entries(datasets).flatMap(([name, dataset]) => {
    const runs = results.filter((result) => result.dataset === name);
    const of = (column: Column): readonly Result[] => runs.filter((run) => run.column === column);
    return Number.isNaN(meanFigure(runs, figure)) ? [] : [{ ...dataset, runs, of }];
  });
}

/** Returns a column's mean over the datasets, or NaN unless all of them have been measured. */
function columnMean(results: readonly Result[], figure: Figure, column: Column): number {
  return meanOf(measured(results, figure).map(({ of }) => meanFigure(of(column), figure)));
}

const head = ['dataset', ...Object.values(columnTitles)];

function figureRows(results: readonly Result[], figure: Figure, digits: number, marksLinear = false): string[][] {
  const mark = (runs: readonly Result[]): string =>
    marksLinear && runs.some(({ fineTuning = 'kept' }) => fineTuning !== 'kept') ? '†' : '';
  return measured(results, figure).map(({ title, of }) =>
    [title].concat(columns.map((column) => cell(meanFigure(of(column), figure), digits) + mark(of(column)))),
  );
}

export function scoreTable(results: readonly Result[], name: keyof Scores): string {
  const means = columns.map((column) => cell(columnMean(results, score(name), column), 1));
  return markdown(head, [...figureRows(results, score(name), 1, true), ['**mean**', ...means]]);
}

const ofStage =
  (stage: 'baseline' | 'linearStage' | 'test'): Figure =>
  (run) =>
    percent(run[stage]?.accuracy);

/** Returns the README's table. It has no local-only column, because that mostly measures how skewed the hospitals' labels are. */
export function summaryTable(results: readonly Result[]): string {
  const shown: readonly { title: string; column: Column; figure: Figure }[] = [
    { title: 'TF-IDF, untuned', column: 'plain', figure: ofStage('baseline') },
    { title: 'linear stage', column: 'plain', figure: ofStage('linearStage') },
    ...columns
      .filter((column) => column !== 'local')
      .map((column) => ({ title: columnTitles[column], column, figure: ofStage('test') })),
  ];
  const rows = measured(results, score('accuracy')).map(({ title, of }) =>
    [title].concat(shown.map(({ column, figure }) => cell(meanFigure(of(column), figure), 1))),
  );
  const means = shown.map(({ column, figure }) => cell(columnMean(results, figure, column), 1));
  return markdown(['dataset', ...shown.map(({ title }) => title)], [...rows, ['**mean**', ...means]]);
}

function stageTable(results: readonly Result[]): string {
  const stages = ['baseline', 'linearStage', 'test'] as const;
  const rows = measured(results, score('accuracy')).map(({ title, of }) =>
    [title].concat(stages.map((stage) => cell(meanFigure(of('plain'), ofStage(stage)), 1))),
  );
  return markdown(['dataset', 'TF-IDF baseline', 'linear stage', 'kept model'], rows);
}

const listed = (values: readonly (string | number)[]): string => [...new Set(values)].join(', ');

function dataTable(results: readonly Result[]): string {
  const rows = measured(results, ({ seed }) => seed).map(({ title, sizes, runs }) =>
    [title, `${sizes.train} / ${sizes.validation} / ${sizes.test}`].concat(
      (['rows', 'model', 'seed'] as const).map((name) => listed(runs.map((run) => run[name]))),
    ),
  );
  return markdown(['dataset', 'training / validation / test rows', 'hash of the rows', 'model', 'seeds'], rows);
}

function evenTable(results: readonly Result[]): string {
  const rows = measured(results, score('accuracy')).map(({ title, of, runs }) => {
    const both = (name: keyof Scores): string[] =>
      [of('local'), of('plain')].map((own) => cell(meanFigure(own, score(name)), 1));
    const facts = (['rows', 'seed', 'machine'] as const).map((name) => listed(runs.map((run) => run[name])));
    return [title].concat(both('accuracy'), both('auroc'), facts);
  });
  const scores = ['local-only accuracy', 'federated accuracy', 'local-only AUROC', 'federated AUROC'];
  return markdown(['dataset', ...scores, 'hash of the rows', 'seeds', 'processor'], rows);
}

/** @param even The results of `--even`. */
export function comparisonPage(results: readonly Result[], even: readonly Result[]): string {
  const table = (figure: Figure, digits: number): string => markdown(head, figureRows(results, figure, digits));
  const [machines, dates] = (['machine', 'date'] as const).map((name) => listed(results.map((result) => result[name])));
  const blocks = [
    '# Results of the comparison',
    `\`npm run study\` wrote this page (${machines}; ${dates}). [Comparing the paper's methods](README.md) explains it.`,
    'Scores are from the test sets. A † means that the kept model is the linear stage, without fine-tuning. An empty cell was not measured.',
    "**The local-only columns do not show what a hospital gains by joining.** The hospitals' labels are deliberately skewed, some hospitals have no positive case, and each is tested on the label mix of all. See [evenly divided rows](#evenly-divided-rows) instead.",
    '## Accuracy (%)',
    scoreTable(results, 'accuracy'),
    '## Macro-F1 (%)',
    scoreTable(results, 'macroF1'),
    '## AUROC (%)',
    scoreTable(results, 'auroc'),
    '## Perplexity of the generative model (lower is better)',
    table(({ test }) => test.perplexity, 2),
    '## CPU time (s)',
    'The time is the total of all hospitals, the server and the accelerator, including evaluation.',
    table(({ cpuSeconds }) => cpuSeconds, 0),
    '## Traffic (MB)',
    "The traffic is that between all hospitals and the server, in both directions. It excludes a hospital's traffic with its accelerator.",
    table(({ bytes }) => bytes / 1e6, 0),
    '## Accuracy of each stage in plain federated training (%)',
    stageTable(results),
    '## Evenly divided rows',
    'Each hospital has a random quarter of the training rows, and only the linear stage is trained. Scores are in %. Compare them with the tables above only if the hash of the rows is the same.',
    evenTable(even),
    '## Data',
    dataTable(results),
  ];
  return `${blocks.join('\n\n')}\n`;
}
