// The settings card for the vault, where the user can lock it, change its passphrase, save a recovery sheet, and make or restore a backup.

import { useState, type ReactElement } from 'react';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Form } from '../../components/form.tsx';
import { Note } from '../../components/note.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { BackupButton } from '../data/backup-dialogs.tsx';
import { offerRecoverySheet, RecoverySheetButton } from '../data/recovery-sheet.tsx';
import { PassphraseField, minPassphraseLength } from '../data/passphrase-field.tsx';
import { chooseForTestRun } from '../test-run/test-run-store.ts';

export function StoredDataCard(): ReactElement {
  const { t } = useTexts();
  const vault = useApp((state) => state.vault);
  const protection = vault?.protection;
  return (
    <Card title={t('settings.stored.title')} help={protection ? t(`settings.stored.${protection}`) : undefined}>
      <div className="stack loose">
        {vault?.state === 'absent' && <p>{t('settings.stored.absent')}</p>}
        {vault?.state === 'locked' && (
          <div className="row wrap">
            <span>{t('settings.stored.locked')}</span>
            <Button onPress={() => go({ kind: 'home' })}>{t('governance.vault.unlock')}</Button>
          </div>
        )}
        {vault?.state === 'open' && (
          <>
            <Note tone="caution">
              {t(protection === 'keystore' ? 'settings.stored.lostKey' : 'settings.stored.forgotten')}
            </Note>
            <p>{t('settings.stored.sheetText')}</p>
            <div>
              <RecoverySheetButton />
            </div>
            <NewPassphrase hasOldPassphrase={protection === 'passphrase'} />
          </>
        )}
        <div className="row wrap">
          {vault?.state === 'open' && protection === 'passphrase' && <LockButton />}
          {vault?.state === 'open' && <BackupButton action="make" />}
          <BackupButton action="restore" />
        </div>
      </div>
    </Card>
  );
}

/** Data whose key is in the keystore opens by itself, so only a passphrase can lock it. */
function LockButton(): ReactElement {
  const { t } = useTexts();
  const [isPending, setPending] = useState(false);
  const lock = async (): Promise<void> => {
    await api.vault.lock();
    chooseForTestRun(null);
  };
  const press = async (): Promise<void> => {
    setPending(true);
    await attempt(lock());
    setPending(false);
  };
  return (
    <Button isPending={isPending} onPress={() => void press()}>
      {t('settings.stored.lock')}
    </Button>
  );
}

function NewPassphrase({ hasOldPassphrase }: { readonly hasOldPassphrase: boolean }): ReactElement {
  const { t } = useTexts();
  const [isOpen, setOpen] = useState(false);
  const [typed, setTyped] = useState({ current: '', next: '', again: '' });
  const [isAsked, setAsked] = useState(false);
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const { current, next, again } = typed;
  const isShort = next.length < minPassphraseLength;
  const change = async (): Promise<void> => {
    setPending(true);
    setFailure(null);
    try {
      await api.vault.changePassphrase({ current: hasOldPassphrase ? current : null, next });
      offerRecoverySheet(true);
      setOpen(false);
      setTyped({ current: '', next: '', again: '' });
      toasts.show({ message: t('settings.stored.changed') });
    } catch (error) {
      setFailure(failureOf(error));
    }
    setPending(false);
  };
  if (!isOpen)
    return (
      <div>
        <Button onPress={() => setOpen(true)}>
          {t(hasOldPassphrase ? 'settings.stored.change' : 'settings.stored.set')}
        </Button>
      </div>
    );
  const failed = failure === null ? undefined : detailOf(failure);
  const isWrong = failure?.code === 'passphrase-wrong';
  return (
    <Form
      className="stack loose vault-form"
      onSubmit={() => {
        setAsked(true);
        if (!isShort && next === again) void change();
      }}
    >
      <p>{t('settings.stored.newKey')}</p>
      {hasOldPassphrase ? (
        <PassphraseField
          label={t('settings.stored.current')}
          value={current}
          onChange={(value) => setTyped({ ...typed, current: value })}
          error={isWrong ? t('governance.vault.wrong') : undefined}
        />
      ) : null}
      <PassphraseField
        label={t('governance.vault.newPassphrase')}
        help={t('governance.vault.newHelp')}
        value={next}
        onChange={(value) => setTyped({ ...typed, next: value })}
        error={isAsked && isShort ? t('governance.vault.short') : isWrong ? undefined : failed}
      />
      <PassphraseField
        label={t('governance.vault.again')}
        value={again}
        onChange={(value) => setTyped({ ...typed, again: value })}
        error={isAsked && !isShort && next !== again ? t('governance.vault.different') : undefined}
      />
      <div className="row wrap">
        <Button variant="primary" type="submit" icon="key" isPending={isPending}>
          {t('settings.stored.change')}
        </Button>
        <Button onPress={() => setOpen(false)}>{t('common.cancel')}</Button>
      </div>
    </Form>
  );
}
