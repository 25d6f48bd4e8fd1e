// A run that has finished: the verdict in a sentence, the figures, the curves, the hospitals, and what it was made of.

import type { ReactElement } from 'react';
import {
  findingLines,
  findingOf,
  hasLearnedNothing,
  mainMetrics,
  withLabelWords,
  type RunPlan,
  type RunRecord,
} from '../../../src-main/contract/index.ts';
import { KeyFigures } from '../../components/key-figures.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader, type Crumb } from '../../components/page-header.tsx';
import { Tag } from '../../components/tag.tsx';
import { useResultWords } from '../../app/result-words.ts';
import { useRunWords } from '../../app/run-words.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SimulationBanner } from '../home/simulation-banner.tsx';
import { useAnswerWords } from '../models/use-answer-words.ts';
import { TrialNote } from '../trial/trial-note.tsx';
import { AccuracyCard } from './accuracy-card.tsx';
import { CasesCards } from './cases-card.tsx';
import { findingTones, finishedLook } from './finished-look.ts';
import { hospitalRows, worseOff } from './hospital-rows.ts';
import { MistakesCard } from './mistakes-card.tsx';
import { rowsOf } from './plan-words.ts';
import { BytesCard, LossCard } from './run-charts.tsx';
import { RunHospitalsCard } from './run-hospitals-card.tsx';
import { RunNotes } from './run-notes.tsx';
import { RunPageActions } from './run-page-actions.tsx';
import { RunRecordCard } from './run-record-card.tsx';
import { summaryFigures } from './summary-figures.ts';
import { WrittenCard } from './written-card.tsx';

type FinishedRunProps = {
  readonly record: RunRecord;
  readonly plan: RunPlan;
  readonly breadcrumb: readonly Crumb[];
};

export function FinishedRun({ record, plan, breadcrumb }: FinishedRunProps): ReactElement {
  const { t, format, language } = useTexts();
  const words = useRunWords();
  const results = useResultWords();
  const { summary } = record;
  const metrics = withLabelWords(mainMetrics(summary), useAnswerWords(summary));
  const finding = findingOf({ ...summary, federated: metrics });
  const [sentence, detail, ...more] = findingLines(finding, language);
  const worse = worseOff(hospitalRows(record));
  const areCasesFirst = finding.cases !== undefined || finding.labelled !== undefined;
  const tried = { id: summary.id, from: 'run' } as const;
  const cases = <CasesCards metrics={metrics} tried={tried} isSimulated={summary.kind === 'simulate'} />;
  return (
    <div className="page">
      {summary.kind === 'simulate' ? (
        <SimulationBanner hospitals={summary.hospitals} dataset={summary.dataset} />
      ) : null}
      <TrialNote run={summary} />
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
        help={t('runs.detail.sub', {
          adapter: words.adapter(summary, plan),
          model: plan.model.name,
          rows: format.count(rowsOf(plan)),
          seed: String(plan.seed),
        })}
        actions={<RunPageActions run={summary} />}
      />
      {sentence === undefined ? null : (
        <Note tone={findingTones[finding.kind]} title={sentence}>
          {detail}
          {more.map((line) => (
            <p key={line}>{line}</p>
          ))}
        </Note>
      )}
      {worse.length === 0 ? null : (
        <Note
          tone="caution"
          title={t('runs.hospitals.worse', { hospitals: format.list(worse.map((id) => words.hospital(id))) })}
        >
          {t('runs.hospitals.worseText')}
        </Note>
      )}
      <KeyFigures label={t('runs.figures.label')} figures={summaryFigures(summary, record, t, format, results)} />
      {areCasesFirst ? cases : null}
      <WrittenCard metrics={metrics} tried={tried} />
      {plan.federation === null ? null : (
        <>
          <div className="split wide-side">
            <AccuracyCard record={record} roundNow={null} />
            <LossCard record={record} />
          </div>
          <RunHospitalsCard record={record} />
        </>
      )}
      {areCasesFirst ? null : cases}
      <MistakesCard record={record} />
      {plan.federation === null ? null : (
        <div className="split wide-side">
          <BytesCard record={record} />
          <RunNotes record={record} />
        </div>
      )}
      <RunRecordCard record={record} plan={plan} />
    </div>
  );
}
