// The study office's tables of completed rounds, with the number of examples contributed, and of what the server refused and why.

import type { ReactElement } from 'react';
import { sayRefusal, reportedLoss, type OfficeRefusal, type OfficeRound } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { useTexts } from '../../i18n/use-texts.ts';

const roundKey = ({ round }: OfficeRound): string => String(round);

export function OfficeRounds({ rounds }: { readonly rounds: readonly OfficeRound[] }): ReactElement {
  const { t, format } = useTexts();
  const shares = ({ contributions, hospitals }: OfficeRound): string =>
    contributions.length === 0
      ? t('office.rounds.hidden', { hospitals: format.count(hospitals) })
      : contributions
          .map(({ hospital, examples }) => t('office.rounds.share', { hospital, examples: format.count(examples) }))
          .join(', ');
  const columns: readonly DataColumn<OfficeRound>[] = [
    {
      id: 'round',
      header: t('common.round'),
      isRowHeader: true,
      cell: ({ round }) => format.count(round),
    },
    { id: 'shares', header: t('office.rounds.contributions'), isWrapping: true, cell: shares },
    {
      id: 'examples',
      header: t('office.rounds.examples'),
      align: 'end',
      priority: 2,
      cell: ({ examples }) => (examples === 0 ? '' : format.count(examples)),
    },
    {
      id: 'loss',
      header: t('office.rounds.loss'),
      align: 'end',
      priority: 3,
      cell: ({ loss }) => (reportedLoss(loss) === null ? '' : format.number(loss, 3)),
    },
    {
      id: 'completed',
      header: t('office.rounds.completed'),
      priority: 4,
      cell: ({ completedAt }) => format.dateTime(Date.parse(completedAt)),
    },
  ];
  // In some studies the server never learns the number of rows or the loss.
  const emptyColumns = new Set([
    ...(rounds.every(({ examples }) => examples === 0) ? ['examples'] : []),
    ...(rounds.every(({ loss }) => reportedLoss(loss) === null) ? ['loss'] : []),
  ]);
  return (
    <Card title={t('common.rounds')} help={t('office.rounds.help')} padding={rounds.length === 0 ? 'normal' : 'none'}>
      {rounds.length === 0 ? (
        <p className="t2">{t('office.rounds.none')}</p>
      ) : (
        <SimpleTable
          label={t('common.rounds')}
          rows={rounds.toReversed()}
          rowKey={roundKey}
          columns={columns.filter(({ id }) => !emptyColumns.has(id))}
        />
      )}
    </Card>
  );
}

const refusalKey = ({ at, hospital, round, code }: OfficeRefusal): string => `${at} ${hospital ?? ''} ${round} ${code}`;

export function OfficeRefusals({ refusals }: { readonly refusals: readonly OfficeRefusal[] }): ReactElement | null {
  const { t, format, language } = useTexts();
  if (refusals.length === 0) return null;
  return (
    <Card title={t('office.refusals.title')} padding="none">
      <SimpleTable
        label={t('office.refusals.title')}
        rows={refusals.slice(0, 20)}
        rowKey={refusalKey}
        columns={[
          {
            id: 'who',
            header: t('common.who'),
            isRowHeader: true,
            cell: ({ hospital }) => hospital ?? t('office.refusals.somebody'),
          },
          {
            id: 'why',
            header: t('office.refusals.why'),
            isWrapping: true,
            cell: (refusal) => sayRefusal(refusal, language),
          },
          { id: 'when', header: t('common.when'), cell: ({ at }) => format.dateTime(Date.parse(at)) },
        ]}
      />
    </Card>
  );
}
