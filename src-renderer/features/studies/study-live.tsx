// The live view of a study: its status line, key figures, chart and table of rounds. The home page and the study's page both show it.

import type { ReactElement } from 'react';
import {
  accuracyOf,
  type FailureRecord,
  intervalOf,
  type StudyRound,
  type StudyView,
  reportedLoss,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { ChartWithTable } from '../../components/charts/chart-with-table.tsx';
import { decimalsOf } from '../../components/charts/ticks.ts';
import type { Fact } from '../../components/fact-list.tsx';
import { KeyFigures } from '../../components/key-figures.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { go } from '../../app/places.ts';
import { useResultWords } from '../../app/result-words.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { usePermissionWords } from '../data/permission-verdict.tsx';
import { VaultUnlock } from '../data/vault-forms.tsx';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { hasOwnAdapter } from '../models/tried-choice.ts';
import { CasesCards } from '../runs/cases-card.tsx';
import { MostConfidentMistakes, WrongCard } from '../runs/mistakes-card.tsx';
import { GenerationCard } from '../runs/generation-card.tsx';
import { useChartView } from '../runs/use-chart-view.ts';
import { ServerRefused } from '../trust/server-refused.tsx';
import { HospitalWarnings } from './contributor-notes.tsx';
import { JoiningCard } from './joining-card.tsx';
import { OtherSoftware } from './other-software.tsx';
import { StatesLine } from './states-line.tsx';
import { StudyStatusLine } from './study-status-line.tsx';
import { resumeWithoutWithdrawn, resumeStudy } from './study-commands.ts';
import { heldOutRows, measureOfStudy, roundsDone, studyLines, valueBy } from './study-numbers.ts';
import { CountCards } from '../counts/count-cards.tsx';

export function StudyLive({ study }: { readonly study: StudyView }): ReactElement {
  const { t } = useTexts();
  const { state, failure, progress, id } = study;
  const facts = useStudyFacts(study);
  const isLocked = failure?.code === 'vault-locked';
  const isRefused = state === 'failed' && progress.link.state === 'refused' && progress.refusal !== null;
  return (
    <div className="page">
      {isRefused ? (
        <ServerRefused study={study} />
      ) : state === 'failed' && failure?.code === 'not-permitted' ? (
        <NotPermitted study={study} failure={failure} facts={facts} />
      ) : state === 'failed' && failure?.code === 'software-not-approved' ? (
        <OtherSoftware study={study} failure={failure} facts={facts} />
      ) : state === 'failed' && failure?.code === 'people-withdrawn' ? (
        <FailurePanel
          failure={failure}
          atMs={progress.phaseSinceMs}
          facts={facts}
          actions={[
            {
              id: 'without',
              who: t('studies.notPermitted.who'),
              title: t('studies.withdrawn.title'),
              text: t('studies.withdrawn.text'),
              button: { label: t('studies.withdrawn.button'), onPress: () => void resumeWithoutWithdrawn(id) },
            },
            {
              id: 'leave',
              who: t('studies.notPermitted.who'),
              title: t('studies.withdrawn.leaveTitle'),
              text: t('studies.withdrawn.leave'),
              button: {
                label: t('studies.withdrawn.leaveButton'),
                onPress: () => go({ kind: 'study', id, tab: 'leave' }),
              },
            },
          ]}
        />
      ) : state === 'failed' && failure !== null && !isLocked ? (
        <FailurePanel
          failure={failure}
          atMs={progress.phaseSinceMs}
          facts={facts}
          onRetry={() => void resumeStudy(id)}
        />
      ) : (
        <StudyStatusLine study={study} action={<NextStep study={study} />} />
      )}
      {isLocked ? <VaultUnlock /> : null}
      <HospitalWarnings study={study} />
      {state !== 'running' || progress.states === null ? null : (
        <StatesLine doing={progress.phase === 'sending-states' ? 'send' : 'compute'} states={progress.states} />
      )}
      {study.agreement === null ? null : (
        <>
          <Figures study={study} />
          <CasesCards metrics={progress.test} tried={{ id, from: 'study' }} isSimulated={study.terms.isSimulated} />
          <GenerationCard metrics={progress.test} tried={hasOwnAdapter(study) ? { id, from: 'study' } : null} />
          <CountCards counts={progress.counts} terms={study.terms} />
          {study.validates ? null : <JoiningCard study={study} />}
          <RoundsChart study={study} />
          {progress.test === null || progress.confusion === null ? null : (
            <WrongCard confusion={progress.confusion} metrics={progress.test}>
              {hasOwnAdapter(study) ? <MostConfidentMistakes tried={{ id, from: 'study' }} /> : null}
            </WrongCard>
          )}
          {study.validates ? null : <RoundsCard study={study} />}
        </>
      )}
    </div>
  );
}

/** Offers the next useful action: querying the finished model, or inspecting the connected server. */
function NextStep({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t } = useTexts();
  const { id, state, progress, terms } = study;
  if (state === 'finished' && terms.recipe.split?.keepsModel === true)
    return (
      <Button variant="primary" onPress={() => go({ kind: 'study', id, tab: 'ask' })}>
        {t('studies.actions.ask')}
      </Button>
    );
  if (state !== 'running' || progress.link.state !== 'open') return null;
  return (
    <Button size="sm" variant="quiet" onPress={() => go({ kind: 'trust', tab: 'server' })}>
      {t('studies.actions.trust')}
    </Button>
  );
}

/** Returns the error panel's statement of how much a stopped study has sent. */
function useStudyFacts({ bytesOut }: StudyView): readonly Fact[] {
  const { t, format } = useTexts();
  return [
    {
      kind: 'proved',
      title: t('studies.still.title'),
      text: bytesOut === 0 ? t('studies.still.none') : t('studies.still.sent', { size: format.bytes(bytesOut) }),
    },
  ];
}

/** Explains which governance record is missing or has expired, in the same words as the dataset's page. */
function NotPermitted(props: {
  readonly study: StudyView;
  readonly failure: FailureRecord;
  readonly facts: readonly Fact[];
}): ReactElement {
  const { study, failure, facts } = props;
  const { t } = useTexts();
  const words = usePermissionWords();
  const registered = useApp((state) => state.registered) ?? [];
  const { dataset, study: record } = study.agreement?.registered ?? { dataset: '', study: '' };
  const [name = ''] = dataset.split('@');
  const permission = registered
    .find(({ card }) => card.dataset === name)
    ?.permissions.findLast((one) => one.study === record)?.permission;
  return (
    <FailurePanel
      failure={failure}
      facts={facts}
      atMs={study.progress.phaseSinceMs}
      onRetry={() => void resumeStudy(study.id)}
      explanation={permission?.kind === 'refused' ? words(permission) : undefined}
      actions={[
        {
          id: 'permission',
          who: t('studies.notPermitted.who'),
          title: t('studies.notPermitted.title'),
          text: t('studies.notPermitted.text'),
          button: { label: t('common.seeTheDataset'), onPress: () => go({ kind: 'dataset', name }) },
        },
      ]}
    />
  );
}

function Figures({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const results = useResultWords();
  const { progress, terms, bytesOut, bytesIn } = study;
  const large = results.large(progress.test);
  const test = large === null ? accuracyOf(progress.test) : null;
  const isTraining = study.state === 'running' && progress.phase === 'training' && progress.steps > 0;
  return (
    <KeyFigures
      label={t('studies.progress.figures')}
      figures={[
        !study.validates && {
          id: 'rounds',
          label: t('common.rounds'),
          figure: format.count(roundsDone(study)),
          unit: t('studies.progress.roundFigureOf', { rounds: format.count(terms.rounds) }),
          ...(isTraining
            ? {
                detail: t('studies.progress.step', {
                  step: format.count(progress.step),
                  steps: format.count(progress.steps),
                }),
                meter: {
                  value: progress.step,
                  max: progress.steps,
                  label: t('studies.progress.stepLabel', { round: format.count(progress.round) }),
                },
              }
            : {}),
        },
        ...(large ?? []),
        test !== null && {
          id: 'test',
          label: t('studies.progress.testFigure'),
          figure: format.percent(test.share),
          detail: t('studies.progress.testDetail', {
            right: results.rightOf(test),
            interval: results.interval(intervalOf(test)),
          }),
        },
        {
          id: 'out',
          label: t('common.leftThisComputer'),
          figure: format.bytes(bytesOut),
          detail: t(`studies.progress.outDetail${terms.flower ? 'Flower' : terms.recipe.split ? 'Split' : ''}`),
        },
        {
          id: 'in',
          label: t('studies.progress.inFigure'),
          figure: bytesIn === null ? t('common.none') : format.bytes(bytesIn),
          ...(bytesIn === null ? { detail: t('studies.progress.inUnknown') } : {}),
        },
      ]}
    />
  );
}

function RoundsChart({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t, format } = useTexts();
  const { view, onViewChange } = useChartView();
  const results = useResultWords();
  const measure = measureOfStudy(study);
  const isShare = measure !== 'loss';
  // This score comes from the test set, like the headline result. The chart's curves by round come from the validation set.
  const result = isShare ? valueBy(measure, study.progress.test) : null;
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
              // In split learning, the server evaluates on the validation sets of all hospitals.
              study.terms.recipe.split === undefined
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
      xMax={study.terms.rounds}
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
      isSimulated={study.terms.isSimulated}
      fileName={`${measure}-${study.id}`}
    />
  );
}

function RoundsCard({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const results = useResultWords();
  const { rounds } = study.progress;
  const measure = measureOfStudy(study);
  const share = (metrics: StudyRound['own']): ReactElement | string => {
    const value = valueBy(measure, metrics);
    if (value === null) return '';
    return <span className="num">{measure === 'loss' ? format.number(value, 3) : results.score(measure, value)}</span>;
  };
  const of = (value: number | null, row: StudyRound): ReactElement =>
    value === null ? (
      <span className="t3">{t(row.hospitals === null ? 'studies.progress.waiting' : 'studies.progress.missed')}</span>
    ) : (
      <span className="num">{format.count(value)}</span>
    );
  // A cell without a value is '', and a column with only such cells is hidden.
  const columns: readonly DataColumn<StudyRound>[] = [
    {
      id: 'round',
      header: t('common.round'),
      isRowHeader: true,
      cell: ({ round }) => format.count(round),
    },
    {
      id: 'examples',
      header: t('studies.progress.columns.examples'),
      align: 'end',
      cell: (row) => of(row.examples, row),
    },
    {
      id: 'hospitals',
      header: t('studies.progress.columns.hospitals'),
      align: 'end',
      cell: (row) => of(row.hospitals, row),
    },
    {
      id: 'loss',
      header: t('common.loss'),
      align: 'end',
      priority: 3,
      cell: ({ loss }) => (loss === null || reportedLoss(loss) === null ? '' : format.number(loss, 3)),
    },
    {
      id: 'own',
      header: t('studies.progress.own'),
      align: 'end',
      priority: 2,
      cell: ({ own }) => share(own),
    },
    {
      id: 'shared',
      header: t('studies.progress.shared'),
      align: 'end',
      cell: ({ shared }) => share(shared),
    },
    {
      id: 'at',
      header: t('studies.progress.columns.at'),
      align: 'end',
      priority: 4,
      cell: ({ publishedAtMs }) =>
        publishedAtMs === null ? '' : <span className="num">{format.time(publishedAtMs)}</span>,
    },
  ];
  return (
    <Card title={t('common.rounds')} help={t('studies.progress.roundsHelp')} padding="none">
      {rounds.length === 0 ? (
        <p className="table-empty">{t('studies.progress.noRounds')}</p>
      ) : (
        <SimpleTable
          label={t('common.rounds')}
          rows={rounds.toReversed()}
          rowKey={({ round }: StudyRound) => String(round)}
          density="compact"
          columns={columns.filter(({ cell }) => rounds.some((row) => cell(row) !== ''))}
        />
      )}
    </Card>
  );
}
