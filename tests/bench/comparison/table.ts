// Renders the results of the comparison as Markdown.

import { meanOf } from '../../../src-enclave/common/base/sums.ts';
import { isSignificant } from '../../../src-enclave/common/schemas/results/confidence-intervals.ts';
import { datasets, largeDatasets, type Dataset } from './datasets.ts';
import { meanDifference } from '../../../src-enclave/common/schemas/results/jackknife.ts';
import { columns, columnTitles, type Column, type Result } from './results.ts';

type Measured = Dataset & { readonly isLarge: boolean; readonly runs: readonly Result[] };
/** Returns the text of a cell. @param own The runs of its method on its dataset. There is at least one. */
type Cell = (own: readonly Result[], dataset: Measured) => string;

const measureTitles = { auroc: 'AUROC', microF1: 'exact F1', accuracy: 'accuracy', perplexity: 'perplexity' };
const methods: ReadonlySet<Column> = new Set(['prefix', 'shielded', 'shielded-prefix', 'split', 'split-spf']);

const listed = (values: readonly (string | number)[]): string => [...new Set(values)].join(', ');
const figure = (value: number, { measure }: Dataset): string =>
  measure === 'perplexity' ? value.toFixed(2) : (100 * value).toFixed(1);

function markdown(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const alignment = head.map((_, place) => (place === 0 ? '---' : '---:'));
  return [head, alignment, ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

const measuredIn = (results: readonly Result[]): readonly Measured[] =>
  Object.entries(datasets)
    .map(([name, dataset]) => ({
      ...dataset,
      isLarge: name in largeDatasets,
      runs: results.filter((result) => result.dataset === name),
    }))
    .filter(({ runs }) => runs.length > 0);

const comparesMethods = ({ runs }: Measured): boolean => runs.some(({ column }) => methods.has(column));

function groupsIn(results: readonly Result[]) {
  const all = measuredIn(results);
  return {
    large: all.filter(({ isLarge }) => isLarge),
    small: all.filter((one) => !one.isLarge && comparesMethods(one)),
    withoutMethods: all.filter((one) => !one.isLarge && !comparesMethods(one)),
  };
}

/** Returns a table with a row for each method that has a figure, or nothing if there is none. */
function table(shown: readonly Measured[], cell: Cell, firstRows: readonly (readonly string[])[] = []): string {
  const rows = columns.flatMap((column) => {
    const cells = shown.map((dataset) => {
      const own = dataset.runs.filter((run) => run.column === column);
      return own.length === 0 ? '' : cell(own, dataset);
    });
    return cells.some(Boolean) ? [[columnTitles[column], ...cells]] : [];
  });
  const titles = shown.map(({ title, measure }) => `${title} (${measureTitles[measure]})`);
  return rows.length === 0 ? '' : markdown(['', ...titles], [...firstRows, ...rows]);
}

const score: Cell = (own, dataset) => {
  const isLinear = own.some(({ column, fineTuning = 'kept' }) => column !== 'frozen' && fineTuning !== 'kept');
  return figure(meanOf(own.map((run) => run.score)), dataset) + (isLinear ? '†' : '');
};

const difference: Cell = (own, dataset) => {
  const pairs = own.flatMap((run) => {
    const plain = dataset.runs.find(({ column, seed }) => column === 'plain' && seed === run.seed);
    if (run === plain || !run.jackknife || !plain?.jackknife) return [];
    return [
      [
        { ...run, jackknife: run.jackknife },
        { ...plain, jackknife: plain.jackknife },
      ] as const,
    ];
  });
  if (pairs.length === 0) return '';
  const paired = meanDifference(pairs);
  const size = figure(Math.abs(paired.difference), dataset);
  const sign = Number(size) === 0 ? '' : paired.difference < 0 ? '−' : '+';
  const text = `${sign}${size} ± ${figure(paired.high - paired.difference, dataset)}`;
  return isSignificant(paired) ? `**${text}**` : text;
};

const cost =
  (of: (run: Result) => number | null): Cell =>
  (own) => {
    const values = own.flatMap((run) => of(run) || []);
    return values.length === 0 ? '' : meanOf(values).toFixed(0);
  };

function scoreTable(shown: readonly Measured[], cell: Cell): string {
  const published = shown.map((dataset) => dataset.published ?? '');
  return table(shown, cell, published.some(Boolean) ? [['published', ...published]] : []);
}

const scoreWithSeeds: Cell = (own, dataset) => `${score(own, dataset)} (${own.length})`;

function dataTable(all: readonly Measured[]): string {
  const rows = all.map(({ title, sizes, runs }) => [
    title,
    `${sizes.train} / ${sizes.validation} / ${sizes.test}`,
    listed(runs.map((run) => run.rows)),
    listed(runs.map((run) => run.model)),
    listed(runs.filter(({ column }) => column !== 'words').map((run) => run.machine)),
  ]);
  return markdown(['dataset', 'training / validation / test rows', 'hash of the rows', 'models', 'processor'], rows);
}

export function comparisonPage(results: readonly Result[]): string {
  const { large, small, withoutMethods } = groupsIn(results);
  const tables = (cell: Cell): string[] => [large, small].map((shown) => table(shown, cell));
  const blocks = [
    "# Comparison of the paper's methods",
    "`npm run study` writes this page. [Accuracy](accuracy.md#the-papers-methods) interprets it, and [the benchmarks' page](../tests/bench/README.md#run-the-comparison) has the commands and methods.",
    '## Scores',
    'Scores are means over the seeds, whose number is in brackets. They are in %, except perplexity, where lower is better. A † means that a run kept the linear stage, without fine-tuning. An empty cell was not measured.',
    ...[large, small, withoutMethods].map((shown) => scoreTable(shown, scoreWithSeeds)),
    '## Differences from plain federated training',
    'Each run is compared with the plain run of the same seed. A difference is bold if its 95% interval excludes zero.',
    ...tables(difference),
    '## CPU time (s)',
    'The time is the total of all hospitals, the server and the accelerator, including evaluation.',
    ...tables(cost(({ cpuSeconds }) => cpuSeconds)),
    '## Traffic (MB)',
    "The traffic is that between all hospitals and the server, in both directions. It excludes a hospital's traffic with its accelerator.",
    ...tables(cost(({ bytes }) => bytes / 1e6)),
    '## Data',
    dataTable(measuredIn(results)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}
