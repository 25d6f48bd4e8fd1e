// A table of a dataset's labels and the number of rows with each. Counts below ten are suppressed.

import type { ReactElement } from 'react';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { useTexts } from '../../i18n/use-texts.ts';

/** A label and its row count. `rows` is null if the count is suppressed for being too small. */
type LabelCount = { readonly label: string; readonly rows: number | null };

type LabelCountsTableProps = {
  readonly label: string;
  readonly answers: readonly LabelCount[];
  /** The total number of rows. If it is given, each label's share is shown too. */
  readonly total?: number;
};

export function LabelCountsTable({ label: name, answers, total }: LabelCountsTableProps): ReactElement {
  const { t, format } = useTexts();
  const columns: readonly DataColumn<LabelCount>[] = [
    {
      id: 'answer',
      header: t('importing.split.answer'),
      isRowHeader: true,
      isWrapping: true,
      cell: ({ label }) => label,
    },
    {
      id: 'rows',
      header: t('importing.split.rows'),
      align: 'end',
      cell: ({ rows }) => <span className="num">{rows === null ? t('importing.split.few') : format.count(rows)}</span>,
    },
  ];
  const share = (all: number): DataColumn<LabelCount> => ({
    id: 'share',
    header: t('importing.split.share'),
    align: 'end',
    cell: ({ rows }) => <span className="num">{rows === null ? '' : format.percent(rows / all, 0)}</span>,
  });
  return (
    <SimpleTable
      label={name}
      rows={answers}
      rowKey={({ label }) => label}
      density="compact"
      columns={total === undefined ? columns : [...columns, share(total)]}
    />
  );
}
