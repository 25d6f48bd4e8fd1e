// The table of runs, with each one's state, result and gain over local-only training. The user can select up to four to compare.

import type { ReactElement, ReactNode } from 'react';
import {
  compareWithLocalOnly,
  findingOf,
  hasLearnedNothing,
  mainMetrics,
  mainScore,
  type RunState,
  type RunSummary,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { DataTable } from '../../components/data-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { Tag, SimulatedTag, type TagTone } from '../../components/tag.tsx';
import { go } from '../../app/places.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { finishedLook } from './finished-look.ts';
import { GainOverLocalOnly } from './federated-gain.tsx';

export const maxComparedRuns = 4;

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

export function useRoundsColumn(): DataColumn<RunSummary> {
  const { t, format } = useTexts();
  return {
    id: 'rounds',
    header: t('common.rounds'),
    align: 'end',
    priority: 4,
    sortBy: ({ roundsDone }) => roundsDone,
    cell: ({ roundsDone, rounds }) => (
      <span className="num">
        {rounds === 0 ? '–' : t('runs.roundsOf', { done: format.count(roundsDone), rounds: format.count(rounds) })}
      </span>
    ),
  };
}

type RunsTableProps = {
  readonly runs: readonly RunSummary[];
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (id: string, isChosen: boolean) => void;
};

const runKey = ({ id }: RunSummary): string => id;
const accuracy = (run: RunSummary): number | null => mainScore(mainMetrics(run));

const gain = (run: RunSummary): number | null =>
  compareWithLocalOnly(mainMetrics(run), run.localOnly)?.difference.difference ?? null;

export function RunsTable({ runs, chosen, onChoose }: RunsTableProps): ReactElement {
  const { t, format } = useTexts();
  const words = useRunMessages();
  const results = useResultMessages();
  const roundsColumn = useRoundsColumn();
  const notMeasured = <span className="t3">{t('runs.notMeasured')}</span>;
  const accuracyCell = (run: RunSummary): ReactNode => results.brief(mainMetrics(run)) ?? notMeasured;
  const canCompare = chosen.size >= 2 && chosen.size <= maxComparedRuns;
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
      toolbar={
        <Button
          size="sm"
          blockedReason={canCompare ? undefined : t('runs.compareNeedsTwo')}
          onPress={() => go({ kind: 'compare', ids: runs.filter(({ id }) => chosen.has(id)).map(({ id }) => id) })}
        >
          {chosen.size === 0 ? t('runs.compare') : t('runs.compareChosen', { count: chosen.size })}
        </Button>
      }
      columns={[
        {
          id: 'chosen',
          header: t('runs.columns.chosen'),
          cell: (run) => (
            <Checkbox isSelected={chosen.has(run.id)} onChange={(isChosen) => onChoose(run.id, isChosen)}>
              <span className="visually-hidden">{t('runs.choose', { run: words.name(run) })}</span>
            </Checkbox>
          ),
        },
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
          cell: (run) => <span className="num">{accuracyCell(run)}</span>,
        },
        {
          id: 'gain',
          header: t('runs.columns.gain'),
          align: 'end',
          priority: 2,
          sortBy: gain,
          cell: (run) => <GainOverLocalOnly run={run} />,
        },
        roundsColumn,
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
