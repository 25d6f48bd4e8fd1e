// The study office's table of what the server refused, and why.

import type { ReactElement } from 'react';
import { hospitalNameIn, sayRefusal, type OfficeRecord, type OfficeRefusal } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

const refusalKey = ({ at, hospital, round, code }: OfficeRefusal): string => `${at} ${hospital ?? ''} ${round} ${code}`;

export function OfficeRefusals({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t, format, language } = useTexts();
  const refusals = record.view?.refusals ?? [];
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
            cell: ({ hospital }) =>
              hospital === null ? t('office.refusals.somebody') : hospitalNameIn(record, hospital),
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
