// The table of activity entries. Runs and error codes link to their pages.

import type { ReactElement, ReactNode } from 'react';
import { publicCode, settingsSchema } from '../../../src-main/contract/index.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Link } from '../../components/link.tsx';
import { formatPlace } from '../../app/places.ts';
import { useRunMessages } from '../../app/run-messages.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import type { ActivityRow } from './activity-rows.ts';
import { OutcomeTag } from './outcome-tag.tsx';

type ActivityTableProps = { readonly rows: readonly ActivityRow[]; readonly toolbar: ReactNode };

const rowKey = ({ key }: ActivityRow): string => key;

export function ActivityTable({ rows, toolbar }: ActivityTableProps): ReactElement {
  const { t, format } = useTexts();
  const objectWords = useObjectWords();
  const whenOf = (atMs: number): string => `${format.dateOf(atMs)}, ${format.time(atMs)}`;
  return (
    <DataTable
      label={t('activity.table')}
      rows={rows}
      rowKey={rowKey}
      defaultSort={{ column: 'time', direction: 'descending' }}
      filter={{
        label: t('activity.filter'),
        text: (row) => [t(`activity.kinds.${row.kind}`), objectWords(row), row.object, row.code].join(' '),
      }}
      toolbar={toolbar}
      empty={<p className="table-empty">{t('activity.noneOfKind')}</p>}
      density="compact"
      columns={[
        {
          id: 'time',
          header: t('common.time'),
          // Sorting by index keeps the order of entries that have the same timestamp.
          sortBy: ({ key }) => Number(key),
          cell: ({ atMs }) => <span className="num">{whenOf(atMs)}</span>,
        },
        {
          id: 'what',
          header: t('activity.columns.what'),
          isRowHeader: true,
          sortBy: ({ kind }) => t(`activity.kinds.${kind}`),
          cell: ({ kind }) => t(`activity.kinds.${kind}`),
        },
        {
          id: 'object',
          header: t('activity.columns.object'),
          isWrapping: true,
          sortBy: objectWords,
          cell: (row) => <ObjectCell row={row} words={objectWords(row)} />,
        },
        {
          id: 'outcome',
          header: t('activity.columns.outcome'),
          priority: 2,
          sortBy: ({ outcome }) => t(`activity.outcomes.${outcome}`),
          cell: (row) => <Outcome row={row} />,
        },
      ]}
    />
  );
}

/**
 * Returns a function that names an entry's object: an existing run's name, a setting's label or the app version, and otherwise the logged
 * text.
 */
function useObjectWords(): (row: ActivityRow) => string {
  const { t, say } = useTexts();
  const words = useRunMessages();
  const runs = useApp((state) => state.runs);
  const names = new Map((runs ?? []).map((run) => [run.id, words.name(run)]));
  return ({ kind, object }) => {
    if (kind === 'settings-changed' && (object === 'hubToken' || Object.hasOwn(settingsSchema.shape, object)))
      return say(`activity.settings.${object}`);
    if (kind === 'app-started') return object === '' ? '' : t('activity.version', { version: object });
    return names.get(object) ?? object;
  };
}

function ObjectCell({ row, words }: { readonly row: ActivityRow; readonly words: string }): ReactElement {
  const isRun = useApp(({ runs }) => (runs ?? []).some(({ id }) => id === row.object));
  if (!isRun) return <>{words}</>;
  return <Link href={formatPlace({ kind: 'run', id: row.object })}>{words}</Link>;
}

function Outcome({ row: { outcome, code } }: { readonly row: ActivityRow }): ReactElement {
  const { t } = useTexts();
  const tag = <OutcomeTag outcome={outcome}>{t(`activity.outcomes.${outcome}`)}</OutcomeTag>;
  if (outcome !== 'failed' || code === '') return tag;
  return (
    <span className="activity-tools">
      {tag}
      <Link isQuiet href={formatPlace({ kind: 'help', topic: 'errors', code: publicCode(code) })}>
        {publicCode(code)}
      </Link>
    </span>
  );
}
