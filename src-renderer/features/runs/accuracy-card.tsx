// Charts accuracy by round, for each hospital and for the global model. It shows F1 if the majority class would dominate accuracy, and
// perplexity for a generative model. Reference lines mark the majority-class, local-only and word-count baselines once they are known.

import { memo, useMemo, type ReactElement } from 'react';
import {
  hasServerOptimiser,
  caseMessages,
  compareWithLocalOnly,
  mainMetrics,
  scoreBy,
  isGenerative,
  type RunRecord,
} from '../../../src-main/contract/index.ts';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import type { ChartReference } from '../../components/charts/chart-model.ts';
import { decimalsOf } from '../../components/charts/ticks.ts';
import { Tag } from '../../components/tag.tsx';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { lineNumbers } from './run-chart-data.ts';
import { lastCombined, measureOfRun, runLines } from './run-lines.ts';
import { useChartView } from './use-chart-view.ts';

type AccuracyCardProps = {
  readonly record: RunRecord;
  readonly roundNow: number | null;
};

/** With more hospitals than this, there are not enough line styles, so their lines are grey and unlabelled. */
const maxLabelledHospitals = 6;

export const AccuracyCard = memo(function AccuracyCard({ record, roundNow }: AccuracyCardProps): ReactElement {
  const { t, format, language } = useTexts();
  const words = useRunMessages();
  const results = useResultMessages();
  const { view, onViewChange } = useChartView();
  const { summary, plan, points, version } = record;
  const isGeneration = summary.task !== null && isGenerative(summary.task);
  const measure = measureOfRun(record);
  const metric = isGeneration ? 'perplexity' : measure;
  const all = t('home.accuracy.all');
  const lines = useMemo(
    () => runLines(points, metric),
    // `points` is extended in place, so `version` signals when it has changed.
    // eslint-disable-next-line react-hooks/exhaustive-deps
    [points, version, metric],
  );
  const { x, series } = useMemo(
    () => lineNumbers(lines, { hospital: words.hospital, all }),
    // Hospital names change only with the language, and so does `all`, which stands in for them as a dependency.
    // eslint-disable-next-line react-hooks/exhaustive-deps
    [lines, all],
  );
  const last = lastCombined(lines);
  const write = (value: number): string => (isGeneration ? format.perplexity(value) : format.percent(value));
  const rows = plan?.data.validation ?? 0;
  const alone = scoreBy(measure, summary.localOnly);
  // The reference lines show scores on the test set, like the headline result. The curves by round normally show the validation set.
  const tested = mainMetrics(summary);
  const isWeighted = compareWithLocalOnly(tested, summary.localOnly)?.isOnOwnLabels === true;
  const result = scoreBy(measure, tested);
  const counted = scoreBy(measure, tested?.baseline);
  const commonest = measure === 'accuracy' ? (tested?.commonest ?? summary.guessing) : null;
  const references: readonly (ChartReference | false)[] = isGeneration
    ? []
    : [
        commonest !== null && {
          id: 'guessing',
          label: t('home.accuracy.guessing', { value: format.percent(commonest, 0) }),
          value: commonest,
        },
        alone !== null && {
          id: 'alone',
          label: t(isWeighted ? 'home.accuracy.aloneUnweighted' : 'home.accuracy.alone', {
            value: format.percent(alone),
          }),
          value: alone,
        },
        counted !== null && {
          id: 'words',
          label: `${caseMessages[language].columns.words} ${format.percent(counted)}`,
          value: counted,
        },
        result !== null && {
          id: 'result',
          label: t('home.accuracy.result', { value: format.percent(result) }),
          value: result,
        },
      ];
  const tag =
    result !== null
      ? t('home.accuracy.tagResult', { accuracy: results.brief(tested) ?? '' })
      : last === null || isGeneration
        ? null
        : last.round === 0
          ? t('home.accuracy.tagUntrained', { accuracy: results.brief(last.metrics) ?? '' })
          : t('home.accuracy.tag', {
              accuracy: results.brief(last.metrics) ?? '',
              round: format.count(last.round),
            });
  return (
    <ChartWithTable
      title={isGeneration ? t('runs.figures.perplexity') : results.measure(measure)}
      caption={
        rows > 0 && result !== null
          ? t('home.accuracy.captionDone', { rows: format.count(rows) })
          : hasServerOptimiser(plan)
            ? t('home.accuracy.captionTogether')
            : rows === 0
              ? t('home.accuracy.captionEarly')
              : t('home.accuracy.caption', { rows: format.count(rows) })
      }
      xLabel={t('home.accuracy.xLabel')}
      yFormat={write}
      yTickFormat={(value) =>
        isGeneration ? format.number(value, decimalsOf(value, 1)) : format.percent(value, decimalsOf(value * 100))
      }
      x={x}
      series={series}
      {...(record.links && { height: 340 })}
      xMax={summary.rounds}
      references={references.filter((reference) => reference !== false)}
      band={
        roundNow === null
          ? undefined
          : { from: roundNow - 1, to: roundNow, label: t('home.accuracy.band', { round: format.count(roundNow) }) }
      }
      hasEndLabels={summary.hospitals <= maxLabelledHospitals}
      hasEndValues={result === null}
      yBounds={isGeneration ? undefined : [0, 1]}
      {...(measure === 'f1' && { yRange: [0, 1] as const })}
      view={view}
      onViewChange={onViewChange}
      isSimulated={summary.kind === 'simulate'}
      fileName={`${metric}-${summary.id}`}
      tag={tag === null ? undefined : <Tag>{tag}</Tag>}
    />
  );
});
