// The Runs page, with the list of runs and the buttons to start a new one.

import { useState, type ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { startSample } from '../frame/run-commands.ts';
import { Unread } from '../frame/unread.tsx';
import { OwnFileCard } from '../test-run/own-file-card.tsx';
import { RunsTable } from './runs-table.tsx';

export function RunsScreen(): ReactElement {
  const { t } = useTexts();
  const runs = useApp((state) => state.runs);
  const failure = useApp((state) => state.runsFailure);
  const [marked, setMarked] = useState<ReadonlySet<string>>(new Set());
  // The selection is limited to runs that still exist.
  const chosen = new Set((runs ?? []).filter(({ id }) => marked.has(id)).map(({ id }) => id));
  const choose = (id: string, isChosen: boolean): void =>
    setMarked(new Set(isChosen ? [...chosen, id] : [...chosen].filter((one) => one !== id)));
  return (
    <div className="page">
      <PageHeader
        title={t('runs.title')}
        help={t('runs.help')}
        actions={
          <>
            <Button onPress={() => go({ kind: 'new-simulation' })}>{t('common.newSimulation')}</Button>
            <Button variant="primary" icon="play" onPress={() => void startSample()}>
              {t('common.startSimulation')}
            </Button>
          </>
        }
      />
      <OwnFileCard />
      {runs === null ? (
        <Unread failure={failure} shapes={['table']} />
      ) : runs.length === 0 ? (
        <EmptyState icon="run" title={t('runs.empty.title')}>
          {t('runs.empty.text')}
        </EmptyState>
      ) : (
        <Card label={t('runs.title')} padding="none">
          <RunsTable runs={runs} chosen={chosen} onChoose={choose} />
        </Card>
      )}
    </div>
  );
}
