// The forms that create and unlock the vault, which stores this hospital's data. On a computer without a keystore, the user chooses a
// passphrase on first use and enters it afterwards.

import { useState, type ReactElement } from 'react';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Form } from '../../components/form.tsx';
import { api } from '../../app/api.ts';
import { describeFailure, failureOf } from '../../app/failures.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Unread } from '../frame/unread.tsx';
import { ForgottenPassphrase } from './forgotten-passphrase.tsx';
import { offerRecoverySheet } from './recovery-sheet.tsx';
import { PassphraseField } from './passphrase-field.tsx';
import { useNewPassphrase } from './use-new-passphrase.tsx';
import '../dataset-import/import.css';
import './data.css';

export function VaultUnlock(): ReactElement {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const failure = useApp((state) => state.vaultFailure);
  const { fields, open, isPending } = useVaultFields();
  if (vault === null) return <Unread failure={failure} shapes={['lines']} />;
  const words = formMessages[vault.state === 'locked' ? 'unlock' : vault.isKeystoreAvailable ? 'keystore' : 'create'];
  return (
    <Card title={t(words.title)}>
      <Form className="stack loose vault-form" onSubmit={() => void open()}>
        {words.text === null ? null : <p>{t(words.text)}</p>}
        {fields}
        <div>
          <Button variant="primary" type="submit" icon="key" isPending={isPending}>
            {t(words.button)}
          </Button>
        </div>
        {vault.state === 'locked' && <ForgottenPassphrase />}
      </Form>
    </Card>
  );
}

const formMessages = {
  unlock: { title: 'governance.vault.lockedTitle', text: 'governance.vault.locked', button: 'governance.vault.unlock' },
  create: { title: 'governance.vault.newTitle', text: null, button: 'governance.vault.create' },
  keystore: { title: 'governance.vault.firstTitle', text: 'governance.vault.first', button: 'common.proceed' },
} as const;

type VaultFields = {
  /** The passphrase fields that this computer needs, with their errors. There are none if the vault is open or uses the keystore. */
  readonly fields: ReactElement | null;
  /** Opens or creates the vault if necessary. It resolves to false if that failed, and `fields` then shows the reason. */
  readonly open: () => Promise<boolean>;
  readonly isPending: boolean;
};

/** Lets any form open the vault as part of its own submission. */
export function useVaultFields(): VaultFields {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const [entered, setEntered] = useState('');
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const isLocked = vault?.state === 'locked';
  const isNew = vault?.state === 'absent' && !vault.isKeystoreAvailable;
  const error =
    failure === null
      ? undefined
      : failure.code === 'passphrase-wrong'
        ? t('governance.vault.wrong')
        : describeFailure(t, failure).title;
  const chosen = useNewPassphrase(error);
  const open = async (): Promise<boolean> => {
    if (vault?.state === 'open') return true;
    const passphrase = isNew ? chosen.take() : isLocked ? entered : null;
    if (isNew && passphrase === null) return false;
    setPending(true);
    setFailure(null);
    try {
      await api.vault.unlock({ passphrase });
      if (isNew) offerRecoverySheet(true);
      return true;
    } catch (thrown) {
      setFailure(failureOf(thrown));
      return false;
    } finally {
      setPending(false);
    }
  };
  const fields = isLocked ? (
    <PassphraseField label={t('governance.vault.passphrase')} value={entered} onChange={setEntered} error={error} />
  ) : isNew ? (
    <>
      <div className="field-pair at-top">{chosen.fields}</div>
      <p className="t2 sm">{t('governance.vault.new')}</p>
    </>
  ) : error === undefined ? null : (
    <p role="alert">{error}</p>
  );
  return { fields, open, isPending };
}
