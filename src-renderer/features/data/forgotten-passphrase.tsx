// Explains the three ways out of a forgotten passphrase: the recovery sheet, a backup, and starting again.

import { useState, type ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { BackupButton } from './backup-dialogs.tsx';

export function ForgottenPassphrase(): ReactElement {
  const { t } = useTexts();
  const [isAsking, setAsking] = useState(false);
  const startAgain = (): void => {
    setAsking(false);
    void attempt(api.vault.setAside());
  };
  return (
    <Disclosure title={t('settings.forgot.title')}>
      <p>{t('settings.forgot.sheet')}</p>
      <p>{t('settings.forgot.noSheet')}</p>
      <div className="row wrap">
        <BackupButton action="restore" />
        <Button onPress={() => setAsking(true)}>{t('settings.forgot.again')}</Button>
      </div>
      <ConfirmDialog
        isOpen={isAsking}
        isDanger
        title={t('settings.forgot.againTitle')}
        confirmLabel={t('settings.forgot.confirm')}
        onConfirm={startAgain}
        onCancel={() => setAsking(false)}
      >
        <div className="stack">
          <p>{t('settings.backup.setsAside')}</p>
          <p>{t('settings.forgot.againText')}</p>
        </div>
      </ConfirmDialog>
    </Disclosure>
  );
}
