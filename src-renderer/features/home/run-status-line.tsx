// A run's status line. It re-renders every second on its own, so the surrounding page does not have to.

import { useEffect, useRef, type ReactElement } from 'react';
import { mainMetrics, sayKept, type RunRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { StatusLine, type StatusTone } from '../../components/status-line.tsx';
import { useAnnounce } from '../../components/use-announce.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { rowsOfRun } from '../../app/run-facts.ts';
import { readAll, useApp } from '../../app/use-app.ts';
import { useNow } from '../../app/use-now.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { lastCombined, measureOfRun, runLines } from '../runs/run-lines.ts';
import { resumeRun } from '../frame/run-commands.ts';
import { runStatus, type Verdict } from './status-verdict.ts';
import { useStatusMessages } from './status-messages.ts';

const tones: Readonly<Record<Verdict, StatusTone>> = {
  preparing: 'preparing',
  onTime: 'onTime',
  slow: 'slow',
  quiet: 'quiet',
  restarting: 'quiet',
  broken: 'broken',
  offline: 'offline',
  pausing: 'onTime',
  paused: 'paused',
  stopped: 'paused',
  interrupted: 'quiet',
  finished: 'finished',
  finishedOpen: 'idle',
  learnedNothing: 'learnedNothing',
};

type RunStatusLineProps = {
  readonly record: RunRecord;
  /** Hides the action button, because the page already has one. */
  readonly hidesAction?: boolean;
};

export function RunStatusLine({ record, hidesAction = false }: RunStatusLineProps): ReactElement {
  const { summary, now, roundRows } = record;
  const { language } = useTexts();
  const nowMs = useNow();
  const words = useStatusMessages('home.status');
  const enclave = useApp((state) => state.enclave);
  const link = useApp((state) => state.link);
  const rows = useApp(({ datasets }) => rowsOfRun(summary, datasets));
  const status = runStatus({ summary, now, roundRows, enclave, link, nowMs, rows });
  const metrics = mainMetrics(summary);
  const kept = summary.state === 'finished' ? sayKept(metrics?.fineTuning, language, metrics?.keptRound) : [];
  useRoundAnnouncement(record);
  // The status may already say which model was kept.
  return (
    <StatusLine
      tone={tones[status.verdict]}
      firstLine={[status.lead, status.first]
        .flatMap((sentence) => (sentence === null ? [] : words(sentence)))
        .join(' ')}
      secondLine={[...new Set([...kept, ...status.second.map((sentence) => words(sentence))])].join(' ')}
      action={hidesAction ? undefined : <StatusAction verdict={status.verdict} record={record} />}
    />
  );
}

function StatusAction({
  verdict,
  record,
}: {
  readonly verdict: Verdict;
  readonly record: RunRecord;
}): ReactElement | null {
  const { t } = useTexts();
  const enclaveState = useApp(({ enclave }) => enclave?.state ?? null);
  const { id } = record.summary;
  switch (verdict) {
    case 'finished':
    case 'finishedOpen':
    case 'learnedNothing':
      return <Button onPress={() => go({ kind: 'run', id })}>{t('home.actions.see')}</Button>;
    case 'paused':
    case 'stopped':
    case 'interrupted':
      return (
        <Button variant="primary" icon="play" onPress={() => void resumeRun(id)}>
          {t('home.actions.resume')}
        </Button>
      );
    case 'broken':
      return enclaveState === 'failed' || enclaveState === 'stopped' ? (
        <Button icon="redo" onPress={() => void attempt(api.enclave.restart())}>
          {t('home.actions.restart')}
        </Button>
      ) : (
        <Button icon="play" onPress={() => void resumeRun(id)}>
          {t('home.actions.resume')}
        </Button>
      );
    case 'offline':
      return (
        <Button icon="redo" onPress={() => void readAll()}>
          {t('home.actions.retry')}
        </Button>
      );
    case 'preparing':
    case 'onTime':
    case 'slow':
    case 'quiet':
    case 'restarting':
    case 'pausing':
      return null;
  }
}

/** Announces each finished round to screen readers, as in "Round 6 finished, 4 of 4 hospitals, 73.0%." */
function useRoundAnnouncement(record: RunRecord): void {
  const { t, format } = useTexts();
  const { summary } = record;
  const row = record.roundRows.at(-1);
  const first = useRef(row?.round ?? 0);
  useEffect(() => {
    first.current = record.roundRows.at(-1)?.round ?? 0;
    // The baseline is reset only when a different run is shown, so that its earlier rounds are not announced.
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, [summary.id]);
  const measure = measureOfRun(record);
  const results = useResultMessages();
  const combined = row === undefined ? null : lastCombined(runLines(record.points, measure));
  const values = {
    round: format.count(row?.round ?? 0),
    hospitals: format.count(row?.hospitals ?? 0),
    all: format.count(summary.hospitals),
  };
  const isNews = row !== undefined && row.round > first.current && summary.state !== 'finished';
  const message = !isNews
    ? ''
    : combined?.round === row.round
      ? t('home.roundFinished', { ...values, accuracy: results.score(measure, combined.value) })
      : '';
  useAnnounce(message, { topic: 'round' });
}
