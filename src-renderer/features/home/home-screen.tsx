// The home page. It lists what is waiting for the user, what is running, the questions, and the runs that belong to no question.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { go } from '../../app/places.ts';
import { isLive } from '../../app/run-facts.ts';
import { readAll, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Unread } from '../frame/unread.tsx';
import { questionOf } from '../question/question-models.ts';
import { RunsTable } from '../runs/runs-table.tsx';
import { OwnFileCard } from '../test-run/own-file-card.tsx';
import { QuestionsCard } from './questions-card.tsx';
import { RunningCard } from './running-card.tsx';
import { WaitingForYou } from './waiting-card.tsx';

export function HomeScreen(): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      <PageHeader
        title={t('app.places.home')}
        actions={
          <>
            <Button onPress={() => go({ kind: 'new-simulation' })}>{t('home.actions.newSimulation')}</Button>
            <Button icon="plus" onPress={() => go({ kind: 'import', id: null, page: null })}>
              {t('data.import')}
            </Button>
          </>
        }
      />
      <WaitingForYou />
      <RunningCard />
      <QuestionsCard />
      <OtherRuns />
      <OwnFileCard />
    </div>
  );
}

/** Lists the ended runs that no question lists, such as the demo. */
function OtherRuns(): ReactElement | null {
  const { t } = useTexts();
  const runs = useApp((state) => state.runs);
  const failure = useApp((state) => state.runsFailure);
  const registered = useApp((state) => state.registered);
  if (runs === null) return <Unread shapes={['table']} failure={failure} onRetry={readAll} />;
  const others = runs.filter(({ id, state }) => !isLive(state) && !questionOf(registered, { id, from: 'run' }));
  if (others.length === 0) return null;
  return (
    <Card title={t('question.otherRuns')} padding="none">
      <RunsTable runs={others} />
    </Card>
  );
}
