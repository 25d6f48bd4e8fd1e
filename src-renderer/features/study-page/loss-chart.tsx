// The chart of a study's training loss after each round, for a study office, which has no validation scores.

import type { ReactElement } from 'react';
import { reportedLoss, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useChartView } from '../runs/use-chart-view.ts';

/** Shows nothing unless there are two losses to join. Hospitals report none under differential privacy. */
export function LossChart({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t, format } = useTexts();
  const { view, onViewChange } = useChartView();
  const rounds = (record.view?.completed ?? []).filter(({ loss }) => reportedLoss(loss) !== null);
  if (rounds.length < 2) return null;
  return (
    <ChartWithTable
      title={t('studies.progress.lossTitle')}
      caption={t('finishedStudy.lossCaption')}
      xLabel={t('home.accuracy.xLabel')}
      yFormat={(value) => format.number(value, 3)}
      x={rounds.map(({ round }) => round)}
      series={[{ id: 'loss', label: t('common.loss'), values: rounds.map(({ loss }) => loss), isGlobal: true }]}
      view={view}
      onViewChange={onViewChange}
      isSimulated={record.study?.isSimulated === true}
      fileName={`loss-${record.folderName}`}
    />
  );
}
