// Builds a run's key figures: model quality, gain over local-only training, data sent, privacy and duration. Each says what it is based on.

import {
  accuracyOf,
  compareWithLocalOnly,
  intervalOf,
  mainMetrics,
  attackAccuracyPercent,
  verdictOn,
  isGenerative,
  type RunRecord,
  type RunSummary,
} from '../../../src-main/contract/index.ts';
import type { KeyFigure } from '../../components/key-figures.tsx';
import type { ResultMessages } from '../../app/result-messages.ts';
import type { Format, Translate } from '../../i18n/use-texts.ts';
import { lastCombined, measureOfRun, runLines } from './run-lines.ts';

/** @param record The full record, used to show an unfinished run's latest score. Null if only the summary is available. */
export function summaryFigures(
  run: RunSummary,
  record: RunRecord | null,
  t: Translate,
  format: Format,
  results: ResultMessages,
): readonly KeyFigure[] {
  return [
    ...(results.large(mainMetrics(run)) ?? [qualityFigure(run, record, t, format, results)]),
    ...(run.kind === 'train' ? [] : [gainFigure(run, t, results)]),
    {
      id: 'left',
      label: t('common.leftThisComputer'),
      figure: t('runs.figures.leftBytes'),
      detail:
        run.kind === 'train'
          ? t('runs.figures.leftHere')
          : t('runs.figures.leftDetail', { exchanged: format.bytes(run.exchangedBytes) }),
    },
    privacyFigure(run, t, format),
    ...(run.seconds === null ? [] : [timeFigure(run, run.seconds, t, format)]),
  ];
}

function privacyFigure({ hiding }: RunSummary, t: Translate, format: Format): KeyFigure {
  const label = { id: 'privacy', label: t('runs.figures.privacy'), meaning: t('runs.meaning.epsilon') };
  if (hiding === null)
    return { ...label, figure: t('runs.figures.privacyOff'), detail: t('runs.figures.privacyDetail') };
  return {
    ...label,
    figure: t('privacy.run.figure', { epsilon: format.epsilon(hiding.epsilon) }),
    detail: t('privacy.run.detail', { right: format.count(attackAccuracyPercent(hiding)) }),
  };
}

function qualityFigure(
  run: RunSummary,
  record: RunRecord | null,
  t: Translate,
  format: Format,
  results: ResultMessages,
): KeyFigure {
  const metrics = mainMetrics(run);
  const accuracy = accuracyOf(metrics);
  if (accuracy !== null)
    return {
      id: 'accuracy',
      label: run.kind === 'train' ? results.measure('accuracy') : t('runs.figures.accuracy'),
      figure: format.percent(accuracy.share),
      detail: t('runs.figures.accuracyDetail', {
        right: results.rightOf(accuracy),
        interval: results.interval(intervalOf(accuracy)),
      }),
    };
  if (run.task !== null && isGenerative(run.task))
    return {
      id: 'perplexity',
      label: t('runs.figures.perplexity'),
      figure: metrics?.perplexity === undefined ? t('runs.figures.pending') : format.perplexity(metrics.perplexity),
      detail: metrics?.perplexity === undefined ? t('runs.figures.pendingDetail') : t('runs.figures.perplexityDetail'),
    };
  const measure = record === null ? 'accuracy' : measureOfRun(record);
  const last = record === null ? null : lastCombined(runLines(record.points, measure));
  return {
    id: 'accuracy',
    label: measure === 'accuracy' ? t('runs.figures.accuracy') : results.measure(measure),
    figure: t('runs.figures.pending'),
    detail:
      last === null
        ? t('runs.figures.pendingDetail')
        : t('runs.figures.accuracyNow', {
            accuracy: results.brief(last.metrics) ?? '',
            round: format.count(last.round),
          }),
  };
}

function gainFigure(run: RunSummary, t: Translate, results: ResultMessages): KeyFigure {
  const comparison = compareWithLocalOnly(mainMetrics(run), run.localOnly);
  const label = t('runs.figures.gain');
  const [shared, own] = [mainMetrics(run)?.rouge1, run.localOnly?.rouge1];
  if (shared !== undefined && own !== undefined) {
    const detail = t('runs.figures.gainWritten', { alone: results.percent(own), together: results.percent(shared) });
    return { id: 'gain', label, figure: results.points(shared - own), unit: t('runs.figures.points'), detail };
  }
  if (comparison === null)
    return run.state === 'finished'
      ? { id: 'gain', label, figure: t('runs.notMeasured'), detail: t('runs.figures.gainNoneDetail') }
      : { id: 'gain', label, figure: t('runs.figures.pending'), detail: t('runs.figures.pendingDetail') };
  const { measure, together, alone, difference } = comparison;
  const verdict = verdictOn(comparison);
  const scale = results.scaleOf(measure);
  return {
    id: 'gain',
    label,
    // An unclear difference is not shown as a large number, which would be read as a gain. The detail line gives its interval.
    ...(verdict === 'few' || verdict === 'same'
      ? { figure: t('runs.figures.gainUnclear') }
      : {
          figure: scale.difference(difference.difference),
          unit: t(measure === 'auroc' ? 'runs.figures.auroc' : 'runs.figures.points'),
        }),
    detail: t('runs.figures.gainDetail', {
      alone: results.score(measure, alone.share),
      together: scale.value(together.share),
      between: scale.between(difference),
    }),
  };
}

function timeFigure(run: RunSummary, seconds: number, t: Translate, format: Format): KeyFigure {
  const rounds = { count: run.roundsDone, rounds: format.count(run.roundsDone) };
  return {
    id: 'time',
    label: t('common.time'),
    figure: format.duration(seconds * 1000),
    detail:
      run.kind === 'train'
        ? t('runs.figures.timeHere')
        : run.isResumed
          ? t('runs.figures.timeResumed', rounds)
          : t('runs.figures.timeDetail', rounds),
  };
}
