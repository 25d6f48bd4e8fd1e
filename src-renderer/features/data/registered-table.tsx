// The table of this hospital's registered datasets. Each row shows a dataset's newest version and whether it may be used.

import type { ReactElement } from 'react';
import type { DatasetEntry } from '../../../src-main/contract/index.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { keptIdentifiers, rowsIn, trainingColumns } from './dataset-facts.ts';
import { PermissionVerdict } from './permission-verdict.tsx';

const key = ({ card }: DatasetEntry): string => card.dataset;

export function RegisteredTable({ datasets }: { readonly datasets: readonly DatasetEntry[] }): ReactElement {
  const { t, format } = useTexts();
  return (
    <DataTable
      label={t('data.registered')}
      rows={datasets}
      rowKey={key}
      onRowAction={({ card }) => go({ kind: 'dataset', name: card.dataset })}
      columns={[
        {
          id: 'name',
          header: t('common.dataset'),
          isRowHeader: true,
          isWrapping: true,
          sortBy: ({ card }) => card.title,
          cell: ({ card, misread }) => (
            <>
              <span className="med">{card.title}</span>{' '}
              <span className="t2 sm">{t('data.list.version', { version: format.count(card.version) })}</span>{' '}
              {card.toLabel && <Tag>{t('labelling.card.unlabelled')}</Tag>}
              {card.isModelLabelled && <Tag>{t('labelling.card.model')}</Tag>}
              {misread.length === 0 ? null : <Tag tone="caution">{t('data.list.misread')}</Tag>}
            </>
          ),
        },
        {
          id: 'rows',
          header: t('common.rows'),
          align: 'end',
          sortBy: rowsIn,
          cell: (entry) => format.count(rowsIn(entry)),
        },
        {
          id: 'columns',
          header: t('data.columns.columns'),
          priority: 4,
          cell: ({ card }) => (
            <span className="num">
              {t('data.columnsUsed', {
                used: format.count(trainingColumns(card)),
                all: format.count(card.columns.length),
              })}
            </span>
          ),
        },
        {
          id: 'identifiers',
          header: t('data.list.identifiers'),
          priority: 3,
          cell: ({ card }) => (
            <span className="num">
              {t('data.list.identifiersValue', {
                found: format.count(card.identifiers.findings),
                kept: format.count(keptIdentifiers(card)),
              })}
            </span>
          ),
        },
        {
          id: 'approval',
          header: t('data.list.approval'),
          isWrapping: true,
          cell: (entry) => <PermissionVerdict entry={entry} />,
        },
        {
          id: 'optOuts',
          header: t('data.list.optOuts'),
          priority: 2,
          cell: ({ withdrawn }) =>
            withdrawn === 0
              ? t('data.list.nobody')
              : t('data.list.people', { count: withdrawn, people: format.count(withdrawn) }),
        },
        {
          id: 'usedIn',
          header: t('data.columns.usedIn'),
          priority: 2,
          cell: ({ uses }) =>
            uses.length === 0
              ? t('data.unused')
              : t('data.usedIn', { count: uses.length, runs: format.count(uses.length) }),
        },
      ]}
    />
  );
}
