// Renders how well the model detects a finding. For two labels, it shows the metrics next to the word-count baseline, with the ROC and
// precision-recall curves. For multi-label tasks, it shows the metrics of each label.

import {
  caseMessages,
  curvesOf,
  figureRows,
  sayCases,
  withFolds,
  type FindingCurve,
} from '../../common/i18n/case-messages.ts';
import type { Metrics } from '../../common/schemas/results/metrics.ts';
import type { ResultLanguage } from '../../common/i18n/result-numbers.ts';
import { lineChart } from '../charts/line.ts';
import { seriesStyle, sharedStyle } from '../charts/series-style.ts';
import { html, type Html } from '../render/html-escape.ts';
import { mainTest, type RunView } from './run-view.ts';
import { card, cardRow, dataTable, namedNumbers, numberColumn, tableUnder, textColumn } from '../tables.ts';
import { labelTable, type LabelTable } from '../../common/i18n/label-messages.ts';
import { modelsTable } from '../../common/i18n/kept-messages.ts';

export function figuresTable(metrics: Metrics, language: ResultLanguage): Html {
  const { title, columns, interval: range } = caseMessages[language];
  const beside = metrics.baseline === undefined ? [] : [numberColumn(columns.words)];
  return dataTable(
    title({ label: metrics.finding?.label ?? '' }),
    [
      textColumn(columns.figure),
      textColumn(columns.meaning),
      numberColumn(columns.model),
      numberColumn(range),
      ...beside,
    ],
    figureRows(metrics, language).map(({ name, value, interval, words, meaning }) => [
      name,
      meaning,
      value,
      interval,
      ...(words === null ? [] : [words]),
    ]),
  );
}

function curveCard({ id, title, xLabel, yLabel, values, chance, mark }: FindingCurve, view: RunView): Html {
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
  const table = dataTable(title, namedNumbers(xLabel, yLabel), rows);
  return card({ id, heading: title, help: words.onTestRows, content: html`${chart}${tableUnder(view, table)}` });
}

export const byLabelTable = ({ title, heads, rows }: LabelTable): Html =>
  dataTable(title, namedNumbers(...heads), rows);

export const tableCard = (id: string, table: LabelTable): Html =>
  card({ id, heading: table.title, help: table.help, content: byLabelTable(table), className: 'card-table' });

export function modelsCard(view: RunView): Html | null {
  const table = modelsTable(mainTest(view)?.metrics, view.language);
  return table && tableCard('models', table);
}

export function caseCards(view: RunView): Html | null {
  const metrics = mainTest(view)?.metrics;
  const table = labelTable(metrics ?? null, view.language);
  if (table !== null) return tableCard('by-label', table);
  if (metrics?.finding === undefined) return null;
  const { language } = view;
  const { finding } = metrics;
  const figures = card({
    id: 'cases',
    heading: caseMessages[language].title({ label: finding.label }),
    help: withFolds(sayCases(finding, language), metrics, language),
    content: figuresTable(metrics, language),
    className: 'card-table',
  });
  return html`${figures}${cardRow(curvesOf(finding, language).map((curve) => curveCard(curve, view)))}`;
}
