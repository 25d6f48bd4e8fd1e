// The comparison of `npm run study` as Markdown and as a page: first what happens where nobody chooses, then the other ways.

import { groupedBars } from '../../src-enclave/report/charts/bars.ts';
import { html } from '../../src-enclave/report/html-escape.ts';
import { renderPage } from '../../src-enclave/report/page.ts';
import { card, dataTable, numberColumn, tableUnder, textColumn } from '../../src-enclave/report/tables.ts';
import { en } from '../../src-enclave/report/words/en.ts';
import type { Metrics } from '../../src-enclave/protocol/results/run-events.ts';
import { meanScore, methodNames, studyScores, taskNames, type StudyCell, type StudyRow } from './study-results.ts';

/** Of the paper's abstract, in our words. */
const claims =
  'The paper (arXiv 2401.09796) claims that both its methods preserve accuracy, and that SPF with LoRA improves it on downstream tasks.';

function shown(all: readonly Metrics[]): string {
  const numbers = studyScores(all);
  if (numbers.length === 0) return '';
  const mean = meanScore(all);
  if (numbers.length === 1) return mean.toFixed(1);
  const squares = numbers.reduce((sum, value) => sum + (value - mean) ** 2, 0);
  return `${mean.toFixed(1)} ± ${Math.sqrt(squares / (numbers.length - 1)).toFixed(1)}`;
}

const megabytes = (bytes: number | undefined): string => (bytes === undefined ? '' : (bytes / 1e6).toFixed(1));
const mixOf = ({ partition }: StudyRow): string => (partition === 'iid' ? 'IID' : 'skewed');

type Column = readonly [heading: string, cell: (row: StudyRow) => string];
type Part = {
  readonly heading: string;
  readonly about: string;
  /** All tasks are in one table of the text. */
  readonly isShort: boolean;
  /** The first two are words, the others numbers. */
  readonly columns: readonly Column[];
  /** A row is shown where one of them was measured. */
  readonly ways: readonly StudyCell[];
  readonly bars: readonly (readonly [StudyCell, 'bar-together' | 'bar-alone' | 'bar-pooled'])[];
};

const named: readonly Column[] = [
  ['Adapter', ({ method }) => methodNames[method]],
  ['Label mix', mixOf],
];
const titles: Readonly<Record<StudyCell, string>> = {
  whole: 'Centralised',
  steps: 'Synchronous',
  centralised: 'Centralised',
  rounds: 'In rounds',
  split: 'Split',
  localOnly: 'Local-only',
};
const scores = (...cells: readonly StudyCell[]): readonly Column[] =>
  cells.map((cell) => [titles[cell], (row) => shown(row.cells[cell])]);

/** Points of accuracy, or per cent of the perplexity. */
function lost({ task, cells: { whole, steps } }: StudyRow): string {
  if (whole.length === 0 || steps.length === 0) return '';
  const [one, together] = [meanScore(whole), meanScore(steps)];
  return task === 'answers' ? `${(100 * (together / one - 1)).toFixed(1)} %` : (one - together).toFixed(1);
}

const parts: readonly Part[] = [
  {
    heading: 'Default settings',
    about:
      'Synchronous training (FedSGD) of four hospitals is compared with centralised training on all their rows. The gap is the accuracy lost in points, or the increase in perplexity in per cent.',
    isShort: true,
    columns: [
      ...named,
      ...scores('whole', 'steps'),
      ['Gap', lost],
      ['MB sent', ({ bytes }) => megabytes(bytes.steps)],
      ['Seeds', ({ cells }) => String(cells.steps.length)],
    ],
    ways: ['steps'],
    bars: [
      ['steps', 'bar-together'],
      ['whole', 'bar-pooled'],
    ],
  },
  {
    heading: 'Other methods (three rounds, batch size 4)',
    about:
      'In split learning, the server trains the layers after the cut. In rounds (FedAvg), it averages the hospitals’ adapters. An empty cell was not measured. PubMedQA was not learned: always predicting “yes” gives 55.3 %.',
    isShort: false,
    columns: [
      ...named,
      ...scores('centralised', 'split', 'rounds', 'localOnly'),
      ['MB split', ({ bytes }) => megabytes(bytes.split)],
      ['MB in rounds', ({ bytes }) => megabytes(bytes.rounds)],
      ['Seeds', ({ cells }) => `${cells.split.length}, ${cells.rounds.length}`],
    ],
    ways: ['split', 'rounds'],
    bars: [
      ['split', 'bar-together'],
      ['rounds', 'bar-alone'],
      ['centralised', 'bar-pooled'],
    ],
  },
];

const rowsOf = ({ ways }: Part, rows: readonly StudyRow[]): readonly StudyRow[] =>
  rows.filter(({ cells }) => ways.some((way) => cells[way].length > 0));
const tasksOf = (rows: readonly StudyRow[]): readonly StudyRow['task'][] => [...new Set(rows.map(({ task }) => task))];
const scale =
  'The tables show test accuracy in per cent (or perplexity, if stated), as the mean and standard deviation over seeds.';

const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
function textTable(columns: readonly Column[], rows: readonly StudyRow[]): readonly string[] {
  const heads = [line(columns.map(([name]) => name)), line(columns.map(() => '---'))];
  return [...heads, ...rows.map((row) => line(columns.map(([, cell]) => cell(row)))), ''];
}

/** @param facts When and where it was measured. */
export function studyTable(rows: readonly StudyRow[], facts: string): string {
  const sections = parts.flatMap((part) => {
    const [own, { columns }] = [rowsOf(part, rows), part];
    const tables = part.isShort
      ? textTable([['Task', ({ task }) => taskNames[task]], ...columns], own)
      : tasksOf(own).flatMap((task) => [
          `### ${taskNames[task]}`,
          '',
          ...textTable(
            columns,
            own.filter((row) => row.task === task),
          ),
        ]);
    return [`## ${part.heading}`, '', part.about, '', ...tables];
  });
  return [scale, facts, claims, '', ...sections].join('\n');
}

function cardOf(part: Part, task: StudyRow['task'], own: readonly StudyRow[], id: string) {
  const isAccuracy = task !== 'answers';
  const values = own.flatMap(({ cells }) => part.bars.flatMap(([cell]) => studyScores(cells[cell])));
  const bars = groupedBars({
    id: `accuracy-${id}`,
    title: taskNames[task],
    description: part.about,
    max: isAccuracy ? 100 : Math.ceil(Math.max(...values)),
    formatTick: (value) => (isAccuracy ? `${value} %` : String(value)),
    groups: own.map((row) => ({
      // Sixteen characters are shown.
      name: `${methodNames[row.method].replaceAll(/^LoRA \+ | v2$/g, '')}, ${mixOf(row)}`,
      bars: part.bars
        .filter(([cell]) => row.cells[cell].length > 0)
        .map(([cell, className]) => ({ className, value: meanScore(row.cells[cell]), label: shown(row.cells[cell]) })),
    })),
  });
  const heads = part.columns.map(([name], column) => (column < named.length ? textColumn(name) : numberColumn(name)));
  const table = dataTable(
    taskNames[task],
    heads,
    own.map((row) => part.columns.map(([, cell]) => cell(row))),
  );
  return card({
    id: `task-${id}`,
    heading: `${part.heading}: ${taskNames[task]}`,
    help: `Bars from top to bottom: ${part.bars.map(([cell]) => titles[cell].toLowerCase()).join(', ')}.`,
    content: html`${bars} ${tableUnder({ say: en }, table)}`,
  });
}

export function studyPage(rows: readonly StudyRow[], facts: string): string {
  const cards = parts.flatMap((part, place) => {
    const own = rowsOf(part, rows);
    return tasksOf(own).map((task, index) =>
      cardOf(
        part,
        task,
        own.filter((row) => row.task === task),
        `${place}-${index}`,
      ),
    );
  });
  return renderPage({
    title: 'Comparison of training methods',
    header: html`<header class="page-head">
      <p class="brand"><b>Cloister</b><span>${facts}</span></p>
    </header>`,
    main: html`${cards}`,
    footer: html`<footer><p>${claims}</p></footer>`,
  });
}
