// The chart of a study's validation scores after each round.

import { memo, type ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import { decimalsOf } from '../../components/charts/ticks.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useChartView } from '../runs/use-chart-view.ts';
import { heldOutRows, measureOfStudy, studyLines, valueBy } from '../studies/study-numbers.ts';

type RoundsChartProps = Pick<StudyView, 'id' | 'terms'> & Pick<StudyView['progress'], 'rounds' | 'test'>;

/** It is memoised, because its points change once per round while the page updates at every step. */
export const RoundsChart = memo(({ id, terms, rounds, test }: RoundsChartProps): ReactElement | null => {
  const study = { progress: { rounds, test } };
  const { t, format } = useTexts();
  const { view, onViewChange } = useChartView();
  const results = useResultMessages();
  const measure = measureOfStudy(study);
  const isShare = measure !== 'loss';
  // This score comes from the test set, like the headline result. The chart's curves by round come from the validation set.
  const result = isShare ? valueBy(measure, test) : null;
  const { x, series } = studyLines(study, measure, {
    own: t('studies.progress.own'),
    shared: t('studies.progress.shared'),
  });
  if (x.length === 0) return null;
  return (
    <ChartWithTable
      title={
        isShare
          ? t('studies.progress.accuracy', { measure: results.measure(measure) })
          : t('studies.progress.lossTitle')
      }
      caption={
        result === null
          ? t(
              // In split training, the server evaluates on the validation sets of all hospitals.
              terms.recipe.federation.mode !== 'split'
                ? 'studies.progress.accuracyCaption'
                : 'studies.progress.accuracyCaptionAll',
              { rows: format.count(heldOutRows(study)) },
            )
          : t('home.accuracy.captionDone', { rows: format.count(heldOutRows(study)) })
      }
      xLabel={t('home.accuracy.xLabel')}
      yFormat={(value) => (isShare ? format.percent(value) : format.number(value, 3))}
      yTickFormat={(value) =>
        isShare ? format.percent(value, decimalsOf(value * 100)) : format.number(value, decimalsOf(value, 1))
      }
      x={x}
      series={series}
      xMax={terms.recipe.federation.rounds}
      yBounds={isShare ? [0, 1] : undefined}
      {...(measure === 'f1' && { yRange: [0, 1] as const })}
      hasEndValues={result === null}
      references={
        result === null
          ? []
          : [
              {
                id: 'result',
                label: t('home.accuracy.result', { value: format.percent(result) }),
                value: result,
              },
            ]
      }
      view={view}
      onViewChange={onViewChange}
      isSimulated={terms.isSimulated}
      fileName={`${measure}-${id}`}
    />
  );
});
