// The home page when nothing is running. It shows what is waiting for the user, which data is ready and the last result.

import type { ReactElement } from 'react';
import { findingOf, type RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyFigures } from '../../components/key-figures.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { StatusLine } from '../../components/status-line.tsx';
import { go } from '../../app/places.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { startSample } from '../frame/run-commands.ts';
import { summaryFigures } from '../runs/summary-figures.ts';
import { OwnFileCard } from '../test-run/own-file-card.tsx';
import { AlsoGoingOn } from './other-activity.tsx';
import { WaitingForYou } from './waiting-card.tsx';

export function IdleHome({ runs }: { readonly runs: readonly RunSummary[] }): ReactElement {
  const { t } = useTexts();
  const ready = useReadyWords();
  const last = runs.find(({ state }) => state === 'finished') ?? null;
  return (
    <div className="page">
      <PageHeader
        title={t('home.idle.title')}
        actions={
          <>
            <Button onPress={() => go({ kind: 'new-simulation' })}>{t('home.idle.new')}</Button>
            <Button variant="primary" icon="play" onPress={() => void startSample()}>
              {t('home.idle.start')}
            </Button>
          </>
        }
      />
      <WaitingForYou />
      <StatusLine tone="idle" firstLine={t('home.idle.noRun')} secondLine={ready ?? undefined} />
      <AlsoGoingOn />
      <OwnFileCard />
      {last === null ? null : <LastResult run={last} />}
    </div>
  );
}

/**
 * Returns text that says how many datasets may be used now (or mentions the sample if the hospital has none), and names the first
 * permission that expires soon. Returns null while loading.
 */
function useReadyWords(): string | null {
  const { t, format } = useTexts();
  const samples = useApp((state) => state.datasets);
  const registered = useApp((state) => state.registered) ?? [];
  if (samples === null) return null;
  const permitted = registered.flatMap(({ card, permissions }) =>
    permissions.flatMap(({ permission }) => (permission.kind === 'permitted' ? [{ ...card, ...permission }] : [])),
  );
  const usable = new Set(permitted.map(({ dataset }) => dataset)).size;
  const [first] = permitted.filter(({ endsSoon }) => endsSoon).toSorted((a, b) => a.untilMs - b.untilMs);
  return [
    registered.length === 0 ? t('home.idle.sample') : t('home.idle.dataset', { count: usable }),
    ...(first === undefined
      ? []
      : [t('home.idle.endsSoon', { title: first.title, until: format.dateOf(first.untilMs - 1) })]),
  ].join(' ');
}

function LastResult({ run }: { readonly run: RunSummary }): ReactElement {
  const { t, format } = useTexts();
  const results = useResultMessages();
  const words = useRunMessages();
  const said = results.finding(findingOf(run));
  const when = t('home.idle.lastWhen', {
    run: words.title(run),
    time: format.dateTime(run.finishedAtMs ?? run.createdAtMs),
  });
  return (
    <div className="stack loose">
      <Card
        title={t('home.idle.last')}
        help={when}
        end={
          <Button size="sm" onPress={() => go({ kind: 'run', id: run.id })}>
            {t('home.idle.see')}
          </Button>
        }
      >
        {said === null ? null : (
          <p>
            <b className="med">{said.sentence}</b> {said.detail}
          </p>
        )}
      </Card>
      <KeyFigures label={t('runs.figures.label')} figures={summaryFigures(run, null, t, format, results)} />
    </div>
  );
}
