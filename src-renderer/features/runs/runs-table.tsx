// The table of runs, with each one's state, result and gain over local-only training.

import type { ReactElement } from 'react';
import {
  compareWithLocalOnly,
  findingOf,
  hasLearnedNothing,
  mainMetrics,
  mainScore,
  type RunState,
  type RunSummary,
} from '../../../src-main/contract/index.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Tag, SimulatedTag, type TagTone } from '../../components/tag.tsx';
import { go } from '../../app/places.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { finishedLook } from './finished-look.ts';
import { GainOverLocalOnly } from './federated-gain.tsx';
import { ScoredResult } from './scored-result.tsx';

const tones: Readonly<Record<Exclude<RunState, 'finished'>, TagTone>> = {
  preparing: 'accent',
  running: 'accent',
  pausing: 'accent',
  paused: 'neutral',
  stopped: 'neutral',
  interrupted: 'caution',
  failed: 'danger',
};

/** A badge with a run's state. A finished run that learned nothing is not shown as a success. */
export function RunStateTag({ run }: { readonly run: RunSummary }): ReactElement {
  const { t } = useTexts();
  const words = useRunMessages();
  if (run.state !== 'finished')
    return (
      <Tag tone={tones[run.state]} verdict={run.state === 'failed' ? 'failed' : undefined}>
        {words.state(run.state)}
      </Tag>
    );
  const finding = findingOf(run);
  return (
    <Tag {...finishedLook(finding)}>
      {hasLearnedNothing(finding) ? t('runs.state.learnedNothing') : words.state(run.state)}
    </Tag>
  );
}

const runKey = ({ id }: RunSummary): string => id;
const accuracy = (run: RunSummary): number | null => mainScore(mainMetrics(run));

const gain = (run: RunSummary): number | null =>
  compareWithLocalOnly(mainMetrics(run), run.localOnly)?.difference.difference ?? null;

export function RunsTable({ runs }: { readonly runs: readonly RunSummary[] }): ReactElement {
  const { t, format } = useTexts();
  const words = useRunMessages();
  return (
    <DataTable
      label={t('runs.title')}
      rows={runs}
      rowKey={runKey}
      onRowAction={({ id }) => go({ kind: 'run', id })}
      filter={{
        label: t('runs.filter'),
        text: (run) => [words.name(run), words.state(run.state), words.adapter(run, null), run.model ?? ''].join(' '),
      }}
      defaultSort={{ column: 'run', direction: 'descending' }}
      columns={[
        {
          id: 'run',
          header: t('common.run'),
          isRowHeader: true,
          sortBy: ({ createdAtMs }) => createdAtMs,
          cell: (run) => (
            <div>
              <div className="med">{words.name(run)}</div>
              <div className="name-with-tag">
                <div className="t2 sm">{words.adapter(run, null)}</div>
                {run.kind === 'simulate' ? <SimulatedTag /> : null}
                {run.trial === null ? null : <Tag>{t('trial.tag')}</Tag>}
              </div>
            </div>
          ),
        },
        {
          id: 'state',
          header: t('common.state'),
          sortBy: ({ state }) => words.state(state),
          cell: (run) => <RunStateTag run={run} />,
        },
        {
          id: 'accuracy',
          header: t('runs.columns.accuracy'),
          align: 'end',
          sortBy: accuracy,
          cell: (run) => <ScoredResult metrics={mainMetrics(run)} />,
        },
        {
          id: 'gain',
          header: t('runs.columns.gain'),
          align: 'end',
          priority: 2,
          sortBy: gain,
          cell: (run) => <GainOverLocalOnly run={run} />,
        },

        {
          id: 'exchanged',
          header: t('runs.columns.exchanged'),
          align: 'end',
          priority: 5,
          sortBy: ({ exchangedBytes }) => exchangedBytes,
          cell: ({ exchangedBytes }) => <span className="num">{format.bytes(exchangedBytes)}</span>,
        },
        {
          id: 'time',
          header: t('common.time'),
          align: 'end',
          priority: 4,
          sortBy: ({ seconds }) => seconds,
          cell: ({ seconds }) =>
            seconds === null ? (
              <span className="t3">{t('runs.notMeasured')}</span>
            ) : (
              <span className="num">{format.duration(seconds * 1000)}</span>
            ),
        },
      ]}
    />
  );
}
