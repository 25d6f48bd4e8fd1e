// Shows the model's metrics on the test set. For two labels, they are next to the word-count baseline, with the ROC and precision-recall
// curves. A multi-label task has the metrics of each label, and a generative task those of its responses.

import {
  caseMessages,
  curvesOf,
  figureRows,
  sayCases,
  withFolds,
  type FindingCurve,
} from '../../common/i18n/case-messages.ts';
import { writtenColumns, writtenRows, writtenMessages } from '../../common/i18n/generation-messages.ts';
import type { Metrics } from '../../common/schemas/results/metrics.ts';
import { resultNumbers, type ResultLanguage } from '../../common/i18n/result-numbers.ts';
import { lineChart } from './charts/line.ts';
import { seriesStyle, sharedStyle } from './charts/series-style.ts';
import { folded, group, section, table, type Block, type Blocks } from '../render/blocks.ts';
import { mainTest, type RunView } from './run-view.ts';
import { labelTable, type LabelTable } from '../../common/i18n/label-messages.ts';
import { modelsTable } from '../../common/i18n/kept-messages.ts';

export function figuresTable(metrics: Metrics, language: ResultLanguage): Block {
  const { title, columns, interval: range } = caseMessages[language];
  const beside = metrics.baseline === undefined ? [] : [columns.words];
  const rows = figureRows(metrics, language).map(({ name, value, interval, words, meaning }) => [
    name,
    meaning,
    value,
    interval,
    ...(words === null ? [] : [words]),
  ]);
  const head = [columns.figure, columns.meaning, columns.model, range, ...beside];
  return table(title({ label: metrics.finding?.label ?? '' }), head, rows, 2);
}

function curveCard({ id, title, xLabel, yLabel, values, chance, mark }: FindingCurve, view: RunView): Block {
  const { numbers } = view;
  const words = caseMessages[view.language];
  const line = (ys: readonly number[]) => ({ points: ys.map((y, x) => ({ x, y })), hasMarkers: false, isCurve: true });
  const rows = values.flatMap((y, x) => (x % 10 === 0 ? [[numbers.count(x), numbers.percent(y)]] : []));
  const chart = lineChart({
    id: `${id}-chart`,
    title,
    description: `${yLabel}, ${xLabel}: ${rows.map((row) => row.join(': ')).join('; ')}.`,
    series: [
      { name: words.chance, style: seriesStyle(1), ...line(chance) },
      { name: yLabel, style: sharedStyle, ...line(values) },
    ],
    references: [],
    mark,
    xLabel,
    formatX: numbers.count,
    formatY: (value) => numbers.percent(value, 0),
    formatTick: (value) => numbers.percent(value, 0),
    bounds: [0, 1],
  });
  const numbersTable = folded(view.say.page.table, table(title, [xLabel, yLabel], rows));
  return section({ id, heading: title, help: words.onTestRows, blocks: [chart, numbersTable] });
}

const tableCard = (id: string, { title, help, heads, rows }: LabelTable): Block =>
  section({ id, heading: title, help, blocks: [table(title, heads, rows)] });

export function modelsCard(view: RunView): Block | null {
  const models = modelsTable(mainTest(view)?.metrics, view.language);
  return models && tableCard('models', models);
}

export function caseCards(view: RunView): Blocks {
  const metrics = mainTest(view)?.metrics;
  const byLabel = labelTable(metrics ?? null, view.language);
  if (byLabel !== null) return [tableCard('by-label', byLabel)];
  if (metrics?.finding === undefined) return [];
  const { language } = view;
  const { finding } = metrics;
  const figures = section({
    id: 'cases',
    heading: caseMessages[language].title({ label: finding.label }),
    help: withFolds(sayCases(finding, language), metrics, language),
    blocks: [figuresTable(metrics, language)],
  });
  const curves = curvesOf(finding, language).map((curve) => curveCard(curve, view));
  return [figures, group('row', curves)];
}

/** Shows the metrics of a generative model's responses. The generated text counts as patient data, and is never part of a report. */
export function generatedTextCard(view: RunView): Block | null {
  const metrics = mainTest(view)?.metrics;
  if (metrics?.answers === undefined) return null;
  const { title, help, columns } = writtenMessages[view.language];
  const rows = writtenRows(metrics, view.language);
  const shown = ['figure', ...writtenColumns(rows)] as const;
  return tableCard('written', {
    title,
    help: help({ rows: resultNumbers(view.language).testRows(metrics.answers) }),
    heads: shown.map((id) => columns[id]),
    rows: rows.map((row) => shown.map((id) => row[id])),
  });
}
