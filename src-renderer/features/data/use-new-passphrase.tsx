// The two fields in which a user chooses a passphrase, and their checks.

import { useState, type ReactElement } from 'react';
import { useTexts } from '../../i18n/use-texts.ts';
import { minPassphraseLength, PassphraseField } from './passphrase-field.tsx';

type NewPassphrase = {
  readonly fields: ReactElement;
  /** Returns the passphrase. If it is too short or the two entries differ, returns null and shows that at the fields. */
  readonly take: () => string | null;
};

/** @param error A failure to show at the second field while the entries themselves are valid. */
export function useNewPassphrase(error?: string): NewPassphrase {
  const { t } = useTexts();
  const [first, setFirst] = useState('');
  const [second, setSecond] = useState('');
  const [isAsked, setAsked] = useState(false);
  const isShort = first.length < minPassphraseLength;
  const fields = (
    <>
      <PassphraseField
        label={t('governance.vault.newPassphrase')}
        value={first}
        onChange={setFirst}
        error={isAsked && isShort ? t('governance.vault.short') : undefined}
      />
      <PassphraseField
        label={t('governance.vault.again')}
        value={second}
        onChange={setSecond}
        error={isAsked && !isShort && first !== second ? t('governance.vault.different') : error}
      />
    </>
  );
  const take = (): string | null => {
    setAsked(true);
    return !isShort && first === second ? first : null;
  };
  return { fields, take };
}
