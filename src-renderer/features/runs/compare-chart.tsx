// Charts the global model's score by round for several runs together.

import type { ReactElement } from 'react';
import type { RunRecord } from '../../../src-main/contract/index.ts';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import { decimalsOf } from '../../components/charts/ticks.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { lineNumbers } from './run-chart-data.ts';
import { measureOfRun, runLines } from './run-lines.ts';
import { useChartView } from './use-chart-view.ts';

export function CompareChart({ records }: { readonly records: readonly RunRecord[] }): ReactElement | null {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const { view, onViewChange } = useChartView();
  const names = new Map(records.map(({ summary }) => [summary.id, words.name(summary)]));
  const results = useResultMessages();
  const measures = new Set(records.map(measureOfRun));
  // If the runs use different metrics, macro-F1 is shown, because every classifier has it.
  const [measure = 'macroF1'] = measures.size === 1 ? measures : [];
  // Each run is passed to the chart as if it were a hospital, so that it gets its own line.
  const lines = records.flatMap(({ summary, points }) =>
    runLines(points, measure)
      .filter(({ hospital }) => hospital === null)
      .map((line) => ({ hospital: summary.id, points: line.points })),
  );
  if (lines.length === 0) return null;
  return (
    <ChartWithTable
      title={t('runs.comparison.chart', { measure: results.measure(measure) })}
      caption={t('runs.comparison.chartCaption')}
      xLabel={t('home.accuracy.xLabel')}
      yFormat={(value) => format.percent(value)}
      yTickFormat={(value) => format.percent(value, decimalsOf(value * 100))}
      {...lineNumbers(lines, { hospital: (id) => names.get(id) ?? id, all: '' })}
      xMax={Math.max(...records.map(({ summary }) => summary.rounds))}
      yBounds={[0, 1]}
      view={view}
      onViewChange={onViewChange}
      isSimulated={records.some(({ summary }) => summary.kind === 'simulate')}
      fileName="comparison"
    />
  );
}
