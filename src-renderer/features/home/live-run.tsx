// The live view of a run: its status line, the diagram of its hospitals and its curve. The run's page shows it.

import { useDeferredValue, type ReactElement, type ReactNode } from 'react';
import { type RunRecord } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { PageHeader, type Crumb } from '../../components/page-header.tsx';
import { go } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useThrottled } from '../../app/use-throttled.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { acceleratorState } from '../runs/accelerator-state.ts';
import { RunPanel, TamperedStatus } from '../live/run-panel.tsx';
import { NotLearningNote } from '../runs/not-learning-note.tsx';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { resumeRun } from '../frame/run-commands.ts';
import { anotherModel } from '../generate/another-model.ts';
import { LossCurves } from '../generate/loss-curves.tsx';
import { StatesLine } from '../studies/states-line.tsx';
import { TestRunNote } from '../test-run/test-run-note.tsx';
import { RunActions } from './run-actions.tsx';
import { RunProgress } from './run-progress.tsx';
import { RunStatusLine } from './run-status-line.tsx';
import { SimulationBanner } from './simulation-banner.tsx';
import { WarningNotes } from './warning-notes.tsx';
import { RunConsent } from '../live/run-consent.tsx';
import { ComparisonNote } from '../comparison/comparison-note.tsx';
import './home.css';

/** Above either of these sizes, a run's charts are redrawn once a second rather than on every update. */
const manyPoints = 2000;
const manyHospitals = 12;
const calmMs = 1000;

/** The warnings that need no action while a run is in progress, or that another part of the page repeats with current numbers. */
const minorWarnings = new Set([
  'budget-ignored',
  'data-note',
  'learns-nothing-yet',
  'linear-sample',
  'long-run',
  'masked-anew',
  'not-calibrated',
  'shielding-slower',
  'text-truncated',
]);

type LiveRunProps = {
  readonly record: RunRecord;
  readonly title: string;
  readonly breadcrumb?: readonly Crumb[];
  readonly tag?: ReactNode;
  /** The buttons shown instead of Pause and Stop when the run is not active. */
  readonly actions?: ReactNode;
  /** Hides the status line's button, because `actions` already offers the same. */
  readonly hidesStatusAction?: boolean;
  /** Extra content at the bottom of the page. */
  readonly children?: ReactNode;
};

export function LiveRun(props: LiveRunProps): ReactElement {
  const { record, title, breadcrumb, tag, actions, hidesStatusAction = false, children } = props;
  const { t } = useTexts();
  const { summary, now, plan } = record;
  const { failure } = summary;
  const isRunning = isLive(summary.state);
  const isBig = isRunning && (record.points.length > manyPoints || summary.hospitals > manyHospitals);
  // Deferring the record updates the page's text first. React renders the heavier cards in interruptible slices, so the window stays
  // responsive.
  const drawn = useDeferredValue(useThrottled(record, isBig ? calmMs : 0, `${summary.id} ${summary.state}`));
  const anew = t(summary.kind === 'train' ? 'runs.newTraining.anew' : 'common.newSimulation');
  const [dataset] = plan?.data.fields['dataset']?.split('@') ?? [];
  const accelerator = acceleratorState(summary);
  return (
    <div className="page">
      {summary.kind === 'simulate' ? <SimulationBanner /> : null}
      <PageHeader
        title={title}
        help={<RunSubline record={record} />}
        actions={isRunning ? <RunActions run={summary} /> : actions}
        breadcrumb={breadcrumb}
        tag={tag}
      />
      <ComparisonNote run={summary} />
      {summary.state === 'failed' && failure !== null ? (
        <FailurePanel
          failure={failure}
          atMs={now?.lastReportAtMs}
          actions={[
            anotherModel(t, summary) ?? {
              who: t('app.failure.anyone'),
              // After a withdrawal the run's rows have changed, so it cannot resume and a new run is offered instead.
              ...(failure.withdrawal !== undefined
                ? {
                    id: 'anew',
                    title: anew,
                    text: t('home.withoutThem'),
                    button: {
                      label: anew,
                      onPress: () => go({ kind: 'new-simulation', ...(dataset === undefined ? {} : { dataset }) }),
                      isPrimary: true,
                    },
                  }
                : {
                    id: 'resume',
                    title: t('home.actions.resume'),
                    text: t('home.status.interruptedNext'),
                    button: {
                      label: t('home.actions.resume'),
                      onPress: () => void resumeRun(summary.id),
                      icon: 'play',
                      isPrimary: true,
                    },
                  }),
            },
          ]}
        />
      ) : isRunning && record.links?.tampering ? (
        <TamperedStatus id={summary.id} links={record.links} />
      ) : (
        <RunStatusLine record={record} hidesAction={summary.state === 'paused' || hidesStatusAction} />
      )}
      {now === null || !isRunning ? null : plan && plan.recipe.split && now.states !== null ? (
        <StatesLine doing="both" states={now.states} />
      ) : (
        <RunProgress now={now} />
      )}
      {accelerator === 'none' ? null : (
        <Note title={t('shielding.accelerator')}>{t(`shielding.state.${accelerator}`)}</Note>
      )}
      <NotLearningNote points={record.points} summary={summary} />
      <WarningNotes warnings={record.warnings} isMinor={(code) => minorWarnings.has(code)} plan={plan} />
      <LossCurves record={drawn} />
      <TestRunNote run={summary} />
      <RunConsent record={drawn} />
      {plan?.federation && <RunPanel record={drawn} />}
      {children}
    </div>
  );
}

function RunSubline({ record }: { readonly record: RunRecord }): ReactElement {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const { summary, now, plan } = record;
  const time = format.time(summary.createdAtMs, false);
  if (plan === null) return <>{t('home.sub.preparing', { time })}</>;
  const rows = plan.data.train + plan.data.validation + plan.data.test;
  const values = {
    adapter: words.adapter(summary, plan),
    model: plan.model.name,
    rows: format.count(rows),
    time,
    rounds: format.count(summary.rounds),
  };
  const isInRound = now !== null && now.round > 0 && (now.phase === 'round' || now.phase === 'combining');
  return (
    <span className="num">
      {isInRound
        ? t('home.sub.round', { ...values, round: format.count(now.round) })
        : summary.kind === 'train'
          ? t('home.sub.here', values)
          : t('home.sub.done', { ...values, count: summary.rounds })}
    </span>
  );
}
