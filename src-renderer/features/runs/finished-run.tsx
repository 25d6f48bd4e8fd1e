// The page of a finished run: its verdict and the next step, with the details one click away.

import type { ReactElement } from 'react';
import {
  findingLines,
  findingOf,
  hasLearnedNothing,
  isUnusable,
  mainMetrics,
  sayScored,
  verdictMessages,
  withLabelWords,
  type RunPlan,
  type RunRecord,
} from '../../../src-main/contract/index.ts';
import { KeyFigures } from '../../components/key-figures.tsx';
import { Note, type NoteTone } from '../../components/note.tsx';
import { PageHeader, type Crumb } from '../../components/page-header.tsx';
import { StatusLine, type StatusTone } from '../../components/status-line.tsx';
import { Tag } from '../../components/tag.tsx';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { LossCurves } from '../generate/loss-curves.tsx';
import { SimulationBanner } from '../home/simulation-banner.tsx';
import { WarningNotes } from '../home/warning-notes.tsx';
import { useLabelNames } from '../models/use-answer-words.ts';
import { TestRunNote } from '../test-run/test-run-note.tsx';
import { findingTones, finishedLook } from './finished-look.ts';
import { hospitalRows, worseOff } from './hospital-rows.ts';
import { rowsOf } from './plan-messages.ts';
import { ResultTabs } from './result-tabs.tsx';
import { RunPageActions } from './run-page-actions.tsx';
import { summaryFigures } from './summary-figures.ts';
import { StudyOffer } from './study-offer.tsx';
import { ModelsCard } from './cases-card.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { CompareButton } from '../comparison/compare-button.tsx';
import { ComparisonNote } from '../comparison/comparison-note.tsx';

const marks: Partial<Record<NoteTone, StatusTone>> = { info: 'finished', caution: 'learnedNothing' };

type FinishedRunProps = {
  readonly record: RunRecord;
  readonly plan: RunPlan;
  readonly breadcrumb: readonly Crumb[];
};

export function FinishedRun({ record, plan, breadcrumb }: FinishedRunProps): ReactElement {
  const { t, format, language } = useTexts();
  const words = useRunMessages();
  const results = useResultMessages();
  const { summary } = record;
  const metrics = withLabelWords(mainMetrics(summary), useLabelNames(summary));
  const finding = findingOf({ ...summary, federated: metrics });
  const [sentence, reason, ...details] = findingLines(finding, language);
  const worse = worseOff(hospitalRows(record));
  return (
    <div className="page">
      {summary.kind === 'simulate' ? <SimulationBanner /> : null}
      <PageHeader
        title={words.name(summary)}
        breadcrumb={breadcrumb}
        tag={
          <Tag {...finishedLook(finding)}>
            {t(hasLearnedNothing(finding) ? 'runs.learnedNothingAt' : 'runs.finishedAt', {
              time: format.dateTime(summary.finishedAtMs ?? summary.createdAtMs),
            })}
          </Tag>
        }
        help={[
          t('runs.detail.sub', {
            adapter: words.adapter(summary, plan),
            model: plan.model.name,
            rows: format.count(rowsOf(plan)),
            seed: String(plan.recipe.seed),
          }),
          ...sayScored(metrics, language),
        ].join(' · ')}
        actions={<RunPageActions run={summary} />}
      />
      {sentence === undefined ? null : (
        <StatusLine tone={marks[findingTones[finding.kind]] ?? 'idle'} firstLine={sentence} secondLine={reason} />
      )}
      {isUnusable(metrics) ? <Note tone="danger">{verdictMessages[language].unusable}</Note> : null}
      {worse.length === 0 ? null : (
        <Note
          tone="caution"
          title={t('runs.hospitals.worse', { hospitals: format.list(worse.map((id) => words.hospital(id))) })}
        >
          {t('runs.hospitals.worseText')}
        </Note>
      )}
      <WarningNotes warnings={record.warnings.filter(({ code }) => code === 'english-encoder')} isMinor={() => false} />
      <TestRunNote run={summary} />
      <ComparisonNote run={summary} />
      <Disclosure title={t('common.details')}>
        {details.length > 0 && <p>{details.join(' ')}</p>}
        <KeyFigures label={t('runs.figures.label')} figures={summaryFigures(summary, record, t, format, results)} />

        <StudyOffer run={summary} />
        <ModelsCard metrics={metrics} />
        {summary.comparison === undefined && summary.trial?.dataset === undefined && (
          <div>
            <CompareButton source={{ run: summary.id }} />
          </div>
        )}
        <LossCurves record={record} />
        <ResultTabs record={record} plan={plan} metrics={metrics} />
      </Disclosure>
    </div>
  );
}
