// A study's table of rounds. It combines what this hospital recorded with what the server reports to the study office, and shows the
// columns for which either has values.

import { memo, type ReactElement } from 'react';
import {
  hospitalNameIn,
  reportedLoss,
  type OfficeRound,
  type StudyRound,
  type StudyTerms,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { filledColumns, type DataColumn } from '../../components/table-rows.ts';
import { useResultMessages } from '../../app/result-messages.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { valueBy, type StudyMeasure } from '../studies/study-numbers.ts';

type Row = { readonly round: number; readonly here: StudyRound | undefined; readonly server: OfficeRound | undefined };

type RoundsCardProps = {
  readonly names: StudyTerms['names'];
  readonly recorded: readonly StudyRound[] | undefined;
  readonly reported: readonly OfficeRound[] | undefined;
  readonly measure: StudyMeasure;
};

/** It is memoised, because its rows change once per round while the page updates at every step. */
export const RoundsCard = memo(({ names, recorded, reported, measure }: RoundsCardProps): ReactElement | null => {
  const { t, format } = useTexts();
  const results = useResultMessages();
  const byHospital = new Map(recorded?.map((one) => [one.round, one]));
  const byServer = new Map(reported?.map((one) => [one.round, one]));
  const rows = [...new Set([...byHospital.keys(), ...byServer.keys()])]
    .toSorted((a, b) => b - a)
    .map((round): Row => ({ round, here: byHospital.get(round), server: byServer.get(round) }));
  if (rows.length === 0) return null;
  // If the server lists each hospital's rows, this hospital's own number and the total would only repeat them.
  const hasShares = reported?.some(({ contributions }) => contributions.length > 0) === true;
  const score = (metrics: StudyRound['own'] = null): ReactElement | string => {
    const value = valueBy(measure, metrics);
    if (value === null) return '';
    return <span className="num">{measure === 'loss' ? format.number(value, 3) : results.score(measure, value)}</span>;
  };
  const hospitalsIn = ({ here, server }: Row): number | null => here?.hospitals ?? server?.hospitals ?? null;
  const counted = (value: number | null, row: Row): ReactElement =>
    value === null ? (
      <span className="t3">
        {t(hospitalsIn(row) === null ? 'studies.progress.waiting' : 'studies.progress.missed')}
      </span>
    ) : (
      <span className="num">{format.count(value)}</span>
    );
  const columns: readonly DataColumn<Row>[] = [
    { id: 'round', header: t('common.round'), isRowHeader: true, cell: ({ round }) => format.count(round) },
    {
      id: 'examples',
      header: t('studies.progress.columns.examples'),
      align: 'end',
      cell: (row) => (recorded === undefined || hasShares ? '' : counted(row.here?.examples ?? null, row)),
    },
    {
      id: 'shares',
      header: t('office.rounds.contributions'),
      isWrapping: true,
      cell: ({ server }) =>
        (server?.contributions ?? [])
          .map(({ hospital, examples }) =>
            t('office.rounds.share', {
              hospital: hospitalNameIn({ names }, hospital),
              examples: format.count(examples),
            }),
          )
          .join(', '),
    },
    {
      id: 'total',
      header: t('office.rounds.examples'),
      align: 'end',
      priority: 5,
      // In some studies the server never learns the number of rows, and reports 0.
      cell: ({ server }) =>
        hasShares || server === undefined || server.examples === 0 ? '' : format.count(server.examples),
    },
    {
      id: 'hospitals',
      header: t('studies.progress.columns.hospitals'),
      align: 'end',
      cell: (row) => counted(hospitalsIn(row), row),
    },
    {
      id: 'loss',
      header: t('common.loss'),
      align: 'end',
      priority: 3,
      cell: ({ here, server }) => {
        const loss = here?.loss ?? server?.loss ?? null;
        return loss === null || reportedLoss(loss) === null ? '' : format.number(loss, 3);
      },
    },
    { id: 'own', header: t('studies.progress.own'), align: 'end', priority: 2, cell: ({ here }) => score(here?.own) },
    { id: 'shared', header: t('studies.progress.shared'), align: 'end', cell: ({ here }) => score(here?.shared) },
    {
      id: 'at',
      // A hospital knows only when it received a round's model, which is later if it was offline.
      header: t(reported === undefined ? 'studies.progress.columns.received' : 'studies.progress.columns.at'),
      align: 'end',
      priority: 4,
      cell: ({ here, server }) => {
        const atMs = server ? Date.parse(server.completedAt) : (here?.publishedAtMs ?? null);
        return atMs === null ? '' : <span className="num">{format.dateTime(atMs)}</span>;
      },
    },
  ];
  return (
    <Card
      title={t('common.rounds')}
      help={t(reported === undefined ? 'studies.progress.roundsHelp' : 'office.rounds.help')}
      padding="none"
    >
      <SimpleTable
        label={t('common.rounds')}
        rows={rows}
        rowKey={({ round }) => String(round)}
        density="compact"
        columns={filledColumns(columns, rows)}
      />
    </Card>
  );
});
