// The Activity page. It shows the audit log, which is hash-chained and signed, and the app's activity log, which is neither.

import { useState, type ReactElement } from 'react';
import type { ActivityEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Select } from '../../components/select.tsx';
import { Tabs } from '../../components/tabs.tsx';
import { copyText } from '../../app/copy-text.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { activityCsv, activityRows, kindsOf, type ActivityKind } from './activity-rows.ts';
import { AuditSection } from './audit-card.tsx';
import { ActivityTable } from './activity-table.tsx';
import { activity, useActivity } from './use-activity.ts';
import { Unread } from '../frame/unread.tsx';
import './activity.css';

type Log = 'audit' | 'app';

export function ActivityScreen(): ReactElement {
  const { t } = useTexts();
  const [log, setLog] = useState<Log>('audit');
  return (
    <div className="page">
      <PageHeader title={t('activity.title')} help={t('activity.help')} />
      <Tabs
        label={t('activity.title')}
        tabs={(['audit', 'app'] as const).map((id) => ({ id, label: t(`activity.logs.${id}`) }))}
        selected={log}
        onSelect={setLog}
      >
        {log === 'audit' ? <AuditSection /> : <AppLog />}
      </Tabs>
    </div>
  );
}

function AppLog(): ReactElement {
  const { t } = useTexts();
  const { entries, failure } = useActivity();
  return (
    <>
      <Note title={t('activity.unsignedTitle')}>{t('activity.unsigned')}</Note>
      {entries === null ? (
        <Unread failure={failure} shapes={['table']} onRetry={activity.read} />
      ) : (
        <Entries entries={entries} />
      )}
    </>
  );
}

function Entries({ entries }: { readonly entries: readonly ActivityEntry[] }): ReactElement {
  const { t, format } = useTexts();
  const [kind, setKind] = useState<ActivityKind | 'all'>('all');
  if (entries.length === 0)
    return (
      <EmptyState icon="log" title={t('activity.empty.title')}>
        {t('activity.empty.text')}
      </EmptyState>
    );
  const rows = activityRows(entries, kind);
  const copy = async (): Promise<void> =>
    await copyText(
      activityCsv(rows.toReversed()),
      t('activity.copied', { count: rows.length, entries: format.count(rows.length) }),
    );
  return (
    <Card label={t('activity.table')} padding="none">
      <ActivityTable
        rows={rows}
        toolbar={
          <span className="activity-tools">
            <Select
              label={t('common.kind')}
              isLabelHidden
              size="sm"
              value={kind}
              onChange={setKind}
              options={[
                { id: 'all' as const, label: t('activity.allKinds') },
                ...kindsOf(entries).map((id) => ({ id, label: t(`activity.kinds.${id}`) })),
              ]}
            />
            <Button size="sm" variant="quiet" icon="copy" onPress={() => void copy()}>
              {t('common.copyAsCsv')}
            </Button>
          </span>
        }
      />
    </Card>
  );
}
