// Lists a study's hospitals for the study office, with actions to continue without one, invite it again or reset its enrolment so that it
// can join from a new computer.

import { useState, type ReactElement } from 'react';
import { namesInStudy, type OfficeHospital, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Form } from '../../components/form.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { Tag } from '../../components/tag.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { give, invite } from './office-commands.ts';

type KnownHospital = Pick<OfficeHospital, 'hospital' | 'isAwaited' | 'lastHeard' | 'validates'> & {
  readonly state: OfficeHospital['state'] | null;
};
const nameOf = ({ hospital }: KnownHospital): string => hospital;

/** Returns the hospitals that the server reports or, until it has responded, those named in the terms. */
function hospitalsOf({ view, study }: OfficeRecord): readonly KnownHospital[] {
  const named = (study?.hospitals ?? []).map((hospital) => ({
    hospital,
    state: null,
    isAwaited: false,
    lastHeard: null,
  }));
  return view?.hospitals ?? named;
}

export function OfficeHospitals({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t, format } = useTexts();
  const { id, view, state } = record;
  const last = view?.completed.at(-1)?.contributions ?? [];
  return (
    <Card title={t('common.hospitals')} padding="none">
      <SimpleTable
        label={t('common.hospitals')}
        rows={hospitalsOf(record)}
        rowKey={nameOf}
        columns={[
          {
            id: 'name',
            header: t('common.hospital'),
            isRowHeader: true,
            cell: ({ hospital, isAwaited, validates }) => (
              <span className="name-with-tag">
                <span className="med">{hospital}</span>
                {validates ? <Tag>{t('counts.validates')}</Tag> : null}
                {isAwaited ? <Tag tone="caution">{t('office.hospitals.awaited')}</Tag> : null}
              </span>
            ),
          },
          {
            id: 'state',
            header: t('common.state'),
            isWrapping: true,
            cell: ({ state: own }) =>
              own === null ? t('office.hospitals.unknown') : t(`office.hospitals.states.${own}`),
          },
          {
            id: 'heard',
            header: t('office.hospitals.heard'),
            priority: 2,
            cell: ({ lastHeard }) => (lastHeard === null ? '' : format.dateTime(Date.parse(lastHeard))),
          },
          {
            id: 'examples',
            header: t('office.hospitals.examples'),
            align: 'end',
            priority: 3,
            cell: ({ hospital }) => {
              const own = last.find((one) => one.hospital === hospital);
              return own === undefined ? '' : <span className="num">{format.count(own.examples)}</span>;
            },
          },
          {
            id: 'actions',
            header: t('common.more'),
            isHeaderHidden: true,
            align: 'end',
            cell: ({ hospital, isAwaited, validates }) => (
              <MenuButton
                icon="more"
                size="sm"
                label={t('office.hospitals.actions', { hospital })}
                items={[
                  {
                    id: 'without',
                    label: t('office.hospitals.without'),
                    isDisabled: state !== 'connected' || !isAwaited,
                  },
                  { id: 'invite', label: t('office.hospitals.invite') },
                  { id: 'free', label: t('office.hospitals.free'), isDisabled: state !== 'connected' },
                ]}
                onAction={(action) =>
                  void (action === 'invite'
                    ? invite(id, hospital, validates)
                    : give(id, { kind: action === 'free' ? 'free' : 'without', hospital }))
                }
              />
            ),
          },
        ]}
      />
    </Card>
  );
}

export function InviteAnother({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  const [name, setName] = useState('');
  const [hospital = ''] = namesInStudy(name.replaceAll(/[,;]/g, ' '));
  if (record.study?.mayAddHospitals !== true || record.view?.state === 'finished') return null;
  const make = async (): Promise<void> => {
    if (hospital !== '' && (await invite(record.id, hospital))) setName('');
  };
  return (
    <Card title={t('office.add.title')} help={t('office.add.help')}>
      <Form onSubmit={() => void make()}>
        <TextField label={t('office.add.name')} value={name} onChange={setName} />
        <div>
          <Button
            type="submit"
            blockedReason={hospital === '' ? t('office.add.nameHelp') : undefined}
            reasonPlacement="hidden"
          >
            {t('office.add.button')}
          </Button>
        </div>
      </Form>
    </Card>
  );
}
