// The home page when nothing is running. It shows which data is ready, the last result and the runs that can be resumed.

import type { ReactElement } from 'react';
import { findingOf, type RunSummary } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyFigures } from '../../components/key-figures.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { StatusLine } from '../../components/status-line.tsx';
import { go } from '../../app/places.ts';
import { canResume } from '../../app/run-facts.ts';
import { useResultWords } from '../../app/result-words.ts';
import { useRunWords } from '../../app/run-words.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { resumeRun, startSample } from '../frame/run-commands.ts';
import { summaryFigures } from '../runs/summary-figures.ts';
import { OwnFileCard } from '../trial/own-file-card.tsx';

export function IdleHome({ runs }: { readonly runs: readonly RunSummary[] }): ReactElement {
  const { t } = useTexts();
  const ready = useReadyWords();
  const studies = useApp((state) => state.studies);
  const invited = (studies ?? []).filter(({ state }) => state === 'invited');
  const [only] = invited.length === 1 ? invited : [];
  const last = runs.find(({ state }) => state === 'finished') ?? null;
  const waiting = runs.filter(({ state }) => canResume(state)).slice(0, 3);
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
      <StatusLine tone="idle" firstLine={t('home.idle.noRun')} secondLine={ready ?? undefined} />
      {invited.length === 0 ? null : (
        <Note
          tone="info"
          action={
            <Button
              size="sm"
              onPress={() =>
                go(only === undefined ? { kind: 'studies' } : { kind: 'study', id: only.id, tab: 'terms' })
              }
            >
              {t('studies.home.open')}
            </Button>
          }
        >
          {t('studies.home.invitations', { count: invited.length })}
        </Note>
      )}
      <OwnFileCard />
      {last === null ? null : <LastResult run={last} />}
      {waiting.length === 0 ? null : <WaitingRuns runs={waiting} />}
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
  const results = useResultWords();
  const words = useRunWords();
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

function WaitingRuns({ runs }: { readonly runs: readonly RunSummary[] }): ReactElement {
  const { t } = useTexts();
  const words = useRunWords();
  return (
    <Card title={t('home.idle.waiting')} help={t('home.idle.waitingHelp')}>
      <ul className="plain-list">
        {runs.map((run) => (
          <li className="row between" key={run.id}>
            <span>
              <b className="med">{words.name(run)}</b> <span className="t2">{words.state(run.state)}</span>
            </span>
            <span className="row">
              <Button size="sm" onPress={() => go({ kind: 'run', id: run.id })}>
                {t('home.idle.open')}
              </Button>
              <Button size="sm" icon="play" onPress={() => void resumeRun(run.id)}>
                {t('home.idle.resume')}
              </Button>
            </span>
          </li>
        ))}
      </ul>
    </Card>
  );
}
