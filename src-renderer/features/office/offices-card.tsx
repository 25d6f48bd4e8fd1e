// Lists the studies for which this computer is the study office. Their folders hold the office's key, so they are opened in place and never
// uploaded; a browser therefore shows only studies created on this computer.

import type { ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { openOffice } from './office-commands.ts';
import { OfficeTag } from './office-tag.tsx';

const keyOf = ({ id }: OfficeRecord): string => id;
const titleOf = ({ study, folderName }: OfficeRecord): string => study?.title ?? folderName;

export function OfficesCard(): ReactElement | null {
  const { t, format } = useTexts();
  const offices = useApp((state) => state.offices);
  const hasDialog = useApp(({ info }) => info?.shell === 'electron');
  if (offices === null || (offices.length === 0 && !hasDialog)) return null;
  const awaited = ({ view }: OfficeRecord): string =>
    format.list((view?.hospitals ?? []).flatMap(({ hospital, isAwaited }) => (isAwaited ? [hospital] : [])));
  return (
    <Card
      title={t('office.list.title')}
      help={t('office.list.help')}
      padding={offices.length === 0 ? 'normal' : 'none'}
      end={
        hasDialog ? (
          <Button size="sm" onPress={() => void openOffice()}>
            {t('office.list.choose')}
          </Button>
        ) : undefined
      }
    >
      {offices.length === 0 ? (
        <p className="t2">{t('office.list.none')}</p>
      ) : (
        <DataTable
          label={t('office.list.title')}
          rows={offices}
          rowKey={keyOf}
          onRowAction={({ id }) => go({ kind: 'office', id })}
          columns={[
            { id: 'title', header: t('common.study'), isRowHeader: true, isWrapping: true, cell: titleOf },
            { id: 'state', header: t('common.state'), cell: (record) => <OfficeTag record={record} /> },
            { id: 'waits', header: t('office.columns.waits'), priority: 2, isWrapping: true, cell: awaited },
            {
              id: 'round',
              header: t('common.rounds'),
              align: 'end',
              cell: ({ view }) =>
                view === null
                  ? ''
                  : t('studies.roundsOf', {
                      done: format.count(view.completed.length),
                      rounds: format.count(view.rounds),
                    }),
            },
          ]}
        />
      )}
    </Card>
  );
}
