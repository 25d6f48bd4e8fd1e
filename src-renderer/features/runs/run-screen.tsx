// A run's page: the live view until the run has finished, and its results afterwards. A user who is watching the run keeps the live view
// and opens the result from there.

import { useEffect, type ReactElement } from 'react';
import type { RunRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PageHeader, type Crumb } from '../../components/page-header.tsx';
import { formatPlace, go } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { markResultSeen } from '../../app/seen-results.ts';
import { useRunRecord } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { LiveRun } from '../home/live-run.tsx';
import { UseModelButton } from '../models/use-model-button.tsx';
import { FinishedRun } from './finished-run.tsx';
import { RunPageActions } from './run-page-actions.tsx';
import { RunRecordCard } from './run-record-card.tsx';
import { RunStateTag } from './runs-table.tsx';
import { Unread } from '../frame/unread.tsx';

export function RunScreen({ id, isWatched }: { readonly id: string; readonly isWatched: boolean }): ReactElement {
  const { t } = useTexts();
  const { record, failure, retry } = useRunRecord(id);
  const breadcrumb: readonly Crumb[] = [{ label: t('app.places.home'), href: formatPlace({ kind: 'home' }) }];
  if (record !== null) return <KnownRun record={record} breadcrumb={breadcrumb} isWatched={isWatched} />;
  return (
    <div className="page">
      <PageHeader title={t('app.places.run', { run: id })} breadcrumb={breadcrumb} />
      {failure?.code === 'run-missing' ? (
        <EmptyState
          icon="run"
          title={t('runs.missing.title')}
          actions={<Button onPress={() => go({ kind: 'home' })}>{t('app.places.home')}</Button>}
        />
      ) : (
        <Unread failure={failure} shapes={['figures', 'chart', 'table']} onRetry={retry} />
      )}
    </div>
  );
}

type KnownRunProps = { readonly record: RunRecord; readonly breadcrumb: readonly Crumb[]; readonly isWatched: boolean };

function KnownRun({ record, breadcrumb, isWatched }: KnownRunProps): ReactElement {
  const { t } = useTexts();
  const words = useRunMessages();
  const { summary, plan } = record;
  const { id } = summary;
  const isFinished = summary.state === 'finished';
  useEffect(() => {
    if (isFinished) markResultSeen(id);
  }, [id, isFinished]);
  if (isFinished && !isWatched && plan !== null)
    return <FinishedRun record={record} plan={plan} breadcrumb={breadcrumb} />;
  return (
    <LiveRun
      record={record}
      title={isWatched ? words.title(summary) : words.name(summary)}
      breadcrumb={breadcrumb}
      tag={<RunStateTag run={summary} />}
      actions={isFinished ? <UseModelButton tried={{ id, from: 'run' }} /> : <RunPageActions run={summary} />}
      hidesStatusAction={!isFinished && !isLive(summary.state)}
    >
      {plan === null || isFinished || isLive(summary.state) ? null : (
        <Disclosure title={t('runs.tabs.record')}>
          <RunRecordCard record={record} plan={plan} />
        </Disclosure>
      )}
    </LiveRun>
  );
}
