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
import { PassphraseField, minPassphraseLength } from './passphrase-field.tsx';
import './data.css';

export function VaultUnlock(): ReactElement {
  const vault = useApp((state) => state.vault);
  const failure = useApp((state) => state.vaultFailure);
  if (vault === null) return <Unread failure={failure} shapes={['lines']} />;
  if (vault.state === 'locked') return <Unlock />;
  return vault.isKeystoreAvailable ? <FirstUse /> : <NewPassphrase />;
}

function useUnlock(): {
  readonly unlock: (passphrase: string | null) => Promise<void>;
  readonly isPending: boolean;
  readonly failure: FailureRecord | null;
} {
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const unlock = async (passphrase: string | null): Promise<void> => {
    setPending(true);
    setFailure(null);
    try {
      await api.vault.unlock({ passphrase });
    } catch (error) {
      setFailure(failureOf(error));
    } finally {
      setPending(false);
    }
  };
  return { unlock, isPending, failure };
}

function Unlock(): ReactElement {
  const { t } = useTexts();
  const { unlock, isPending, failure } = useUnlock();
  const [passphrase, setPassphrase] = useState('');
  const error =
    failure === null
      ? undefined
      : failure.code === 'passphrase-wrong'
        ? t('governance.vault.wrong')
        : describeFailure(t, failure).title;
  return (
    <Card title={t('governance.vault.lockedTitle')}>
      <Form className="stack loose vault-form" onSubmit={() => void unlock(passphrase)}>
        <p>{t('governance.vault.locked')}</p>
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

function NewPassphrase(): ReactElement {
  const { t } = useTexts();
  const { unlock, isPending, failure } = useUnlock();
  const [first, setFirst] = useState('');
  const [second, setSecond] = useState('');
  const [isAsked, setAsked] = useState(false);
  const isShort = first.length < minPassphraseLength;
  const isDifferent = first !== second;
  return (
    <Card title={t('governance.vault.newTitle')}>
      <Form
        className="stack loose vault-form"
        onSubmit={() => {
          setAsked(true);
          if (!isShort && !isDifferent) void unlock(first);
        }}
      >
        <p>{t('governance.vault.new')}</p>
        <PassphraseField
          label={t('governance.vault.newPassphrase')}
          help={t('governance.vault.newHelp')}
          value={first}
          onChange={setFirst}
          error={isAsked && isShort ? t('governance.vault.short') : undefined}
        />
        <PassphraseField
          label={t('governance.vault.again')}
          value={second}
          onChange={setSecond}
          error={
            isAsked && !isShort && isDifferent
              ? t('governance.vault.different')
              : failure === null
                ? undefined
                : describeFailure(t, failure).title
          }
        />
        <div>
          <Button variant="primary" type="submit" icon="key" isPending={isPending}>
            {t('governance.vault.create')}
          </Button>
        </div>
      </Form>
    </Card>
  );
}

/** Sets up the vault without a passphrase, because the system keystore holds its key. */
function FirstUse(): ReactElement {
  const { t } = useTexts();
  const { unlock, isPending, failure } = useUnlock();
  return (
    <Card title={t('governance.vault.firstTitle')}>
      <div className="stack loose">
        <p>{t('governance.vault.first')}</p>
        {failure === null ? null : <p role="alert">{describeFailure(t, failure).title}</p>}
        <div>
          <Button variant="primary" isPending={isPending} onPress={() => void unlock(null)}>
            {t('common.goOn')}
          </Button>
        </div>
      </div>
    </Card>
  );
}
