// Charts a generative model's training loss by step, and its validation loss after each epoch.

import type { ReactElement } from 'react';
import type { RunRecord } from '../../../src-main/contract/index.ts';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import { decimalsOf } from '../../components/charts/ticks.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useChartView } from '../runs/use-chart-view.ts';

export function LossCurves({ record: { losses, summary } }: { readonly record: RunRecord }): ReactElement | null {
  const { t, format } = useTexts();
  const view = useChartView();
  if (losses === undefined) return null;
  const series = (['training', 'validation'] as const).map((id) => ({
    id,
    label: t(`generate.loss.${id}`),
    values: losses.points.map((point) => point[id]),
    spansGaps: true,
  }));
  return (
    <ChartWithTable
      {...view}
      title={t('common.loss')}
      caption={t('generate.loss.caption')}
      xLabel={t('generate.loss.step')}
      yFormat={(value) => format.number(value, 3)}
      yTickFormat={(value) => format.number(value, decimalsOf(value, 1))}
      x={losses.points.map(({ step }) => step)}
      series={series}
      xMax={losses.steps}
      fileName={`loss-${summary.id}`}
    />
  );
}
