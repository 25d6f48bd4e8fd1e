// One page of a dataset's table: the record ID, the start of the redacted text, the human value, the prediction and the status.

import type { ReactElement, ReactNode } from 'react';
import {
  hasTarget,
  labelsPerPage,
  needsReview,
  sayRowNotes,
  supports,
  type TablePage,
  type TableRow,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import type { DataColumn } from '../../components/table-rows.ts';
import { Pager } from '../../components/table-tools.tsx';
import { Tag } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { useRowName, useValueMessages, warningsIn, type Review } from './review.ts';

type RowsTableProps = {
  readonly review: Review;
  readonly shown: TablePage;
  readonly onPage: (page: number) => void;
  readonly onOpen: (row: number) => void;
};

export function RowsTable({ review, shown, onPage, onOpen }: RowsTableProps): ReactElement {
  const { t, format, language } = useTexts();
  const word = useValueMessages();
  const nameOf = useRowName();
  const { card } = review;
  const valuesCell = (values: TableRow['human'] | undefined): ReactNode => {
    if (!values) return null;
    const stated = card.form?.fields.flatMap(({ name, title = name }, at) =>
      values[at] === null ? [] : `${title}: ${word(values[at])}`,
    );
    return (
      <span className={supports(card.task, 'labelling') ? undefined : 'labels-clamped'}>
        {stated?.join(' · ') || word(values[0])}
      </span>
    );
  };
  const columns: readonly (DataColumn<TableRow> | false)[] = [
    { id: 'id', header: t(card.recordId === undefined ? 'labels.columns.row' : 'labels.columns.id'), cell: nameOf },
    {
      id: 'text',
      header: t('labelling.text'),
      isWrapping: true,
      cell: ({ excerpt }) => <span className="labels-clamped t2">{excerpt}</span>,
    },
    hasTarget(card.task) && {
      id: 'human',
      header: t(card.isModelLabelled ? 'common.label' : 'labels.columns.human'),
      isWrapping: true,
      cell: ({ human }) => valuesCell(human),
    },
    shown.model !== null && {
      id: 'predicted',
      header:
        shown.model.number === undefined
          ? t('labels.columns.predicted')
          : t('question.predictedBy', { number: shown.model.number }),
      isWrapping: true,
      cell: ({ predicted, notes }) => (
        <>
          {valuesCell(predicted?.map(({ value }) => value))}
          {sayRowNotes(warningsIn(notes), language).map((warning) => (
            <span key={warning} className="labels-warning xs">
              {warning}
            </span>
          ))}
        </>
      ),
    },
    shown.rows.some(({ probability }) => probability !== null) && {
      id: 'probability',
      header: t('labels.columns.probability'),
      align: 'end',
      cell: ({ probability }) => probability !== null && <span className="num">{format.percent(probability, 0)}</span>,
    },
    {
      id: 'status',
      header: t('labels.columns.status'),
      priority: 2,
      cell: ({ status, by }) => (
        <Tag tone={status !== 'empty' && needsReview(status) ? 'caution' : by === null ? 'neutral' : 'proved'}>
          {t(`labels.statuses.${status}`)}
        </Tag>
      ),
    },
    {
      id: 'open',
      header: t('common.actions'),
      isHeaderHidden: true,
      align: 'end',
      cell: ({ row }) => (
        <Button size="sm" variant="quiet" onPress={() => onOpen(row)}>
          {t('labels.openRow')}
        </Button>
      ),
    },
  ];
  return (
    <Card label={t('question.tabs.letters')} className="labels-table" padding="none">
      <SimpleTable
        label={t('question.tabs.letters')}
        density="compact"
        columns={columns.filter((column) => column !== false)}
        rows={shown.rows}
        rowKey={({ row }) => String(row)}
      />
      <Pager page={shown.page} pageCount={Math.ceil(shown.matches / labelsPerPage)} onPage={onPage} />
    </Card>
  );
}
