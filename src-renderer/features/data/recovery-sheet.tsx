// Saves the recovery sheet, and offers it above the page once a passphrase was set. The offer waits while the user imports or reviews.

import type { ReactElement } from 'react';
import { create } from 'zustand';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { showSavedToast } from '../../app/saved-toast.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

const useOffer = create(() => ({ isOffered: false }));

export const offerRecoverySheet = (isOffered: boolean): void => useOffer.setState({ isOffered });

export function RecoverySheetButton(): ReactElement {
  const { t, language } = useTexts();
  const save = async (): Promise<void> => {
    const saved = await attempt(api.vault.saveRecoverySheet({ language }));
    showSavedToast(saved, 'settings.stored.sheetSaved', 20_000);
    if (saved) offerRecoverySheet(false);
  };
  return (
    <Button icon="key" onPress={() => void save()}>
      {t('settings.stored.sheet')}
    </Button>
  );
}

export function RecoverySheetOffer(): ReactElement | null {
  const { t } = useTexts();
  const { isOffered } = useOffer();
  const isOpen = useApp(({ vault }) => vault?.state === 'open');
  if (!isOffered || !isOpen) return null;
  const actions = (
    <div className="row wrap">
      <RecoverySheetButton />
      <Button variant="quiet" onPress={() => offerRecoverySheet(false)}>
        {t('settings.stored.notNow')}
      </Button>
    </div>
  );
  return (
    <Note tone="info" action={actions}>
      {t('settings.stored.offer')}
    </Note>
  );
}
