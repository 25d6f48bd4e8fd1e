// The study office's controls on the Hospitals tab: the menu for one hospital, and the form to invite another.

import { useState, type ReactElement } from 'react';
import { hospitalNameIn, neededFor, type OfficeHospital, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Form } from '../../components/form.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { TextField } from '../../components/text-field.tsx';
import { toasts } from '../../components/toast.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { give, invite } from './office-commands.ts';

type HospitalMenuProps = {
  readonly record: OfficeRecord;
  readonly row: Pick<OfficeHospital, 'hospital'> & Partial<OfficeHospital>;
};

export function HospitalMenu({ record, row }: HospitalMenuProps): ReactElement {
  const { t } = useTexts();
  const { id, state, study, view } = record;
  const { hospital, isAwaited = false, validates } = row;
  const name = hospitalNameIn(record, hospital);
  const need = study && neededFor(study.terms, validates === true, view?.state === 'finished');
  const act = (action: string): void => {
    if (action === 'invite') void invite(id, hospital, validates);
    else if (action === 'free') void give(id, { kind: 'free', hospital }, name);
    else if (need === null) void give(id, { kind: 'without', hospital }, name);
    else toasts.show({ message: t(`office.hospitals.needed.${need}`, { hospital: name }), tone: 'caution' });
  };
  return (
    <MenuButton
      icon="more"
      size="sm"
      label={t('office.hospitals.actions', { hospital: name })}
      items={[
        { id: 'without', label: t('office.hospitals.without'), isDisabled: state !== 'connected' || !isAwaited },
        { id: 'invite', label: t('office.hospitals.invite') },
        { id: 'free', label: t('office.hospitals.free'), isDisabled: state !== 'connected' },
      ]}
      onAction={act}
    />
  );
}

export function InviteAnother({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  if (record.study?.mayAddHospitals !== true || record.view?.state === 'finished') return null;
  return (
    <Card title={t('office.add.title')} help={t('office.add.help')}>
      <InviteForm id={record.id} />
    </Card>
  );
}

/** The form that invites a hospital by name. If `validates` is set, the hospital only validates the model. */
export function InviteForm({ id, validates }: { readonly id: string; readonly validates?: true }): ReactElement {
  const { t } = useTexts();
  const [name, setName] = useState('');
  const hospital = name.trim();
  const texts = validates ? 'counts.invite' : 'office.add';
  const make = async (): Promise<void> => {
    if (hospital !== '' && (await invite(id, hospital, validates))) setName('');
  };
  return (
    <Form onSubmit={() => void make()}>
      <TextField label={t(`${texts}.name`)} value={name} onChange={setName} maxLength={120} />
      <div>
        <Button
          type="submit"
          blockedReason={hospital === '' ? t('office.add.nameHelp') : undefined}
          reasonPlacement="hidden"
        >
          {t(`${texts}.button`)}
        </Button>
      </div>
    </Form>
  );
}
