// The study office's controls on the Hospitals tab: the menu for one hospital, and the form to invite another.

import { useState, type ReactElement } from 'react';
import { can, hospitalNameIn, type OfficeHospital, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { Form } from '../../components/form.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { give, invite, save } from './office-commands.ts';
import { officeAccount } from './office-status.ts';

type HospitalMenuProps = {
  readonly record: OfficeRecord;
  readonly row: Pick<OfficeHospital, 'hospital'> & Partial<OfficeHospital>;
};

export function HospitalMenu({ record, row }: HospitalMenuProps): ReactElement {
  const { t } = useTexts();
  const [isAsking, setAsking] = useState(false);
  const [{ id }, account, { hospital, validates }] = [record, officeAccount(record), row];
  const name = hospitalNameIn(record, hospital);
  const act = (action: string): void => {
    if (action === 'invite') void invite(id, hospital, validates);
    else if (action === 'free') setAsking(true);
    else void give(id, { kind: 'without', hospital }, name);
  };
  const reset = async (): Promise<void> => {
    setAsking(false);
    if (await give(id, { kind: 'free', hospital }, name)) await save(id, { file: `${hospital}.cloister-study` });
  };
  return (
    <>
      <MenuButton
        icon="more"
        size="sm"
        label={t('office.hospitals.actions', { hospital: name })}
        items={[
          { id: 'without', label: t('office.hospitals.without'), isDisabled: !can(account, 'without', hospital) },
          { id: 'invite', label: t('office.hospitals.invite') },
          { id: 'free', label: t('office.hospitals.free'), isDisabled: !can(account, 'reset', hospital) },
        ]}
        onAction={act}
      />
      {isAsking ? (
        <ConfirmDialog
          isDanger
          title={t('office.hospitals.freeTitle', { hospital: name })}
          confirmLabel={t('office.hospitals.freeConfirm')}
          onCancel={() => setAsking(false)}
          onConfirm={() => void reset()}
        >
          {t('office.hospitals.freeText', { hospital: name })}
        </ConfirmDialog>
      ) : null}
    </>
  );
}

export function InviteAnother({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t } = useTexts();
  if (record.study?.mayAddHospitals !== true || officeAccount(record).ending !== null) return null;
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
