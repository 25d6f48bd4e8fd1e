// The home page. It shows the current run or study and whether the user needs to act, or an idle view if there is none.

import type { ReactElement } from 'react';
import type { FailureRecord, StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { homeRun } from '../../app/run-facts.ts';
import { homeStudy, isBeforeRun } from '../../app/study-facts.ts';
import { useRunWords } from '../../app/run-words.ts';
import { readAll, useApp, useRunRecord } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { startSample } from '../frame/run-commands.ts';
import { Unread } from '../frame/unread.tsx';
import { go } from '../../app/places.ts';
import { SimulatedStudyBanner } from '../studies/simulated-banner.tsx';
import { StudyActions } from '../studies/study-actions.tsx';
import { StudyLive } from '../studies/study-live.tsx';
import { StudyTag } from '../studies/study-tag.tsx';
import { AlsoGoingOn } from './other-activity.tsx';
import { IdleHome } from './idle-home.tsx';
import { LiveRun } from './live-run.tsx';

export function HomeScreen(): ReactElement {
  const runs = useApp((state) => state.runs);
  const failure = useApp((state) => state.runsFailure);
  const startedAtMs = useApp(({ info }) => info?.startedAtMs ?? null);
  const studies = useApp((state) => state.studies);
  const run = homeRun(runs ?? [], startedAtMs);
  const study = homeStudy(studies ?? [], startedAtMs);
  if (study !== null && (run === null || isBeforeRun(study, run))) return <HomeOfStudy study={study} />;
  if (run !== null) return <HomeOfRun id={run.id} key={run.id} />;
  if (runs === null) return <HomeUnread failure={failure} onRetry={readAll} />;
  return <IdleHome runs={runs} />;
}

function HomeOfStudy({ study }: { readonly study: StudyView }): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      {study.terms.isSimulated ? <SimulatedStudyBanner /> : null}
      <PageHeader
        title={study.terms.title}
        help={study.terms.office}
        tag={<StudyTag state={study.state} />}
        actions={
          <>
            <StudyActions study={study} />
            <Button onPress={() => go({ kind: 'study', id: study.id, tab: null })}>{t('studies.actions.see')}</Button>
          </>
        }
      />
      <AlsoGoingOn shown={study.id} />
      <StudyLive study={study} />
    </div>
  );
}

function HomeOfRun({ id }: { readonly id: string }): ReactElement {
  const { t } = useTexts();
  const words = useRunWords();
  const { record, failure, retry } = useRunRecord(id);
  if (record === null) return <HomeUnread failure={failure} onRetry={retry} />;
  const { summary } = record;
  return (
    <LiveRun
      record={record}
      title={words.title(summary)}
      actions={
        summary.kind === 'train' ? undefined : (
          <Button onPress={() => void startSample()}>{t('home.actions.again')}</Button>
        )
      }
      also={<AlsoGoingOn shown={id} />}
    />
  );
}

type HomeUnreadProps = { readonly failure: FailureRecord | null; readonly onRetry: () => unknown };

function HomeUnread(props: HomeUnreadProps): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      <PageHeader title={t('app.places.home')} />
      <Unread shapes={['chart', 'table']} {...props} />
    </div>
  );
}
