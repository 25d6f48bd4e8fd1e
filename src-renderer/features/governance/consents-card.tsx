// Lists this hospital's consents with their dataset, study and expiry, and lets the user add a missing second signature or withdraw a
// consent.

import { useState, type ReactElement } from 'react';
import type { Consent, DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { PermissionLine, usePermissionMessages } from '../data/permission-verdict.tsx';
import { studiesOf } from './record-facts.ts';

type Asked = { readonly what: 'withdraw' | 'sign'; readonly consent: Consent };

export function ConsentsCard(): ReactElement | null {
  const { t, format } = useTexts();
  const words = usePermissionMessages();
  const governanceRecords = useApp((state) => state.governanceRecords) ?? [];
  const registered = useApp((state) => state.registered) ?? [];
  const [asked, setAsked] = useState<Asked | null>(null);
  const consents = governanceRecords.filter((record) => record.kind === 'consent');
  if (consents.length === 0) return null;
  const entryOf = ({ dataset }: Consent): DatasetEntry | undefined =>
    registered.find(({ card }) => card.dataset === dataset);
  const permissionOf = (consent: Consent) =>
    entryOf(consent)?.permissions.find((one) => one.consent === consent.id)?.permission;
  return (
    <Card title={t('governance.consents.title')} help={t('governance.consents.help')} padding="none">
      <SimpleTable
        label={t('governance.consents.title')}
        rows={consents.toReversed()}
        rowKey={({ id }: Consent) => id}
        columns={[
          {
            id: 'dataset',
            header: t('common.dataset'),
            isRowHeader: true,
            isWrapping: true,
            cell: (consent) => (
              <>
                <span className="med">{entryOf(consent)?.card.title ?? consent.dataset}</span>{' '}
                <span className="t2 sm">{t('data.list.version', { version: format.count(consent.version) })}</span>
              </>
            ),
          },
          {
            id: 'study',
            header: t('importing.permission.study'),
            isWrapping: true,
            cell: ({ study, termsHash }) => {
              const title = studiesOf(governanceRecords).find(({ id }) => id === study)?.title ?? study;
              return termsHash === undefined ? title : t('studies.sign.withOthers', { title });
            },
          },
          {
            id: 'state',
            header: t('data.list.approval'),
            isWrapping: true,
            cell: (consent) => {
              if (consent.withdrawnAtMs !== null) return t('governance.consents.withdrawn');
              const permission = permissionOf(consent);
              if (permission !== undefined) return <PermissionLine permission={permission} words={words} />;
              return t('governance.consents.older');
            },
          },
          {
            id: 'signed',
            header: t('common.signed'),
            priority: 3,
            isWrapping: true,
            cell: ({ signatures }) => format.list(signatures.map(({ name }) => name)),
          },
          {
            id: 'act',
            header: t('common.actions'),
            isHeaderHidden: true,
            align: 'end',
            cell: (consent) => {
              if (consent.withdrawnAtMs !== null) return null;
              const isWaiting = consent.needsSecondSignature && consent.signatures.length < 2;
              return (
                <Button size="sm" onPress={() => setAsked({ what: isWaiting ? 'sign' : 'withdraw', consent })}>
                  {t(isWaiting ? 'governance.consents.sign' : 'governance.consents.withdraw')}
                </Button>
              );
            },
          },
        ]}
      />
      {asked === null ? null : <ConsentDialog asked={asked} onClose={() => setAsked(null)} />}
    </Card>
  );
}

function ConsentDialog({ asked, onClose }: { readonly asked: Asked; readonly onClose: () => void }): ReactElement {
  const { t } = useTexts();
  const [name, setName] = useState('');
  const [isPending, setPending] = useState(false);
  const { what, consent } = asked;
  const act = async (): Promise<void> => {
    setPending(true);
    const { id } = consent;
    const done = await attempt(
      what === 'sign' ? api.records.signConsent({ id, name }) : api.records.withdrawConsent({ id }),
    );
    setPending(false);
    if (done !== undefined) onClose();
  };
  return (
    <ConfirmDialog
      isDanger={what === 'withdraw'}
      title={t(`governance.consents.${what}Title`)}
      confirmLabel={t(`governance.consents.${what}Confirm`)}
      isPending={isPending}
      onConfirm={() => void act()}
      onCancel={onClose}
    >
      <p>{t(`governance.consents.${what}Text`)}</p>
      {what === 'sign' ? (
        <TextField label={t('common.yourNameToSign')} value={name} onChange={setName} maxLength={300} />
      ) : null}
    </ConfirmDialog>
  );
}
