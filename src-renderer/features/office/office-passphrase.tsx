// The forms that unlock the study office's key, and that set, change or remove its passphrase.

import { useId, useState, type ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { Form } from '../../components/form.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { describeFailure, failureOf } from '../../app/failures.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { PassphraseField } from '../data/passphrase-field.tsx';
import { useNewPassphrase } from '../data/use-new-passphrase.tsx';
import '../data/data.css';

export function OfficeUnlock({ id }: Pick<OfficeRecord, 'id'>): ReactElement {
  const { t } = useTexts();
  const [passphrase, setPassphrase] = useState('');
  const [isPending, setPending] = useState(false);
  const [error, setError] = useState<string>();
  const unlock = async (): Promise<void> => {
    setPending(true);
    try {
      await api.office.unlock({ id, passphrase });
    } catch (thrown) {
      setError(describeFailure(t, failureOf(thrown)).title);
    }
    setPending(false);
  };
  return (
    <Card title={t('office.passphrase.lockedTitle')}>
      <Form className="stack loose vault-form" onSubmit={() => void unlock()}>
        <p>{t('office.passphrase.locked')}</p>
        <PassphraseField
          label={t('governance.vault.passphrase')}
          value={passphrase}
          onChange={setPassphrase}
          error={error}
        />
        <div>
          <Button variant="primary" type="submit" icon="key" isPending={isPending}>
            {t('governance.vault.unlock')}
          </Button>
        </div>
      </Form>
    </Card>
  );
}

type DialogProps = { readonly record: OfficeRecord; readonly onClose: () => void };

export function PassphraseDialog({ record: { id, study }, onClose }: DialogProps): ReactElement {
  const { t, format } = useTexts();
  const offices = useApp((state) => state.offices) ?? [];
  const titles = offices.flatMap((one) =>
    one.id !== id && one.study?.officeKey === study?.officeKey ? (one.study?.title ?? []) : [],
  );
  const { fields, take } = useNewPassphrase();
  const [isPending, setPending] = useState(false);
  const formId = useId();
  const protect = async (passphrase: string | null): Promise<void> => {
    setPending(true);
    const isDone = await succeeds(api.office.protect({ id, passphrase }));
    setPending(false);
    if (!isDone) return;
    toasts.show({ message: t(passphrase === null ? 'office.passphrase.removed' : 'office.passphrase.done') });
    onClose();
  };
  const save = (): void => {
    const passphrase = take();
    if (passphrase !== null) void protect(passphrase);
  };
  return (
    <Dialog
      title={t('office.passphrase.title')}
      onClose={onClose}
      actions={
        <>
          {study?.hasPassphrase && <Button onPress={() => void protect(null)}>{t('office.passphrase.remove')}</Button>}
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" type="submit" form={formId} isPending={isPending}>
            {t('office.passphrase.set')}
          </Button>
        </>
      }
    >
      <Form id={formId} className="stack loose" onSubmit={save}>
        <p>{t('office.passphrase.text')}</p>
        {titles.length > 0 && <p>{t('consortia.office.sharedKey', { titles: format.list(titles) })}</p>}
        {fields}
      </Form>
    </Dialog>
  );
}
