// The settings card for the proxy's user name and password, which the system's proxy settings do not supply. Like the hub token, they are
// never sent back to the renderer.

import { useState, type ReactElement } from 'react';
import { proxyLoginSchema, type AppInfo, type SettingsView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Form } from '../../components/form.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SettingCard } from './setting-card.tsx';
import { useSaver, type Saver } from './use-saver.ts';

export function ProxyCard({ view, info }: { readonly view: SettingsView; readonly info: AppInfo }): ReactElement {
  const { t } = useTexts();
  const { isSaved, save } = useSaver(t('settings.proxy.title'));
  const { proxyWithLogin } = view.settings;
  return (
    <SettingCard title={t('settings.proxy.title')} help={t('settings.proxy.help')} isSaved={isSaved}>
      {info.shell === 'browser' ? (
        <p className="t2 sm">{t('settings.proxy.browser')}</p>
      ) : proxyWithLogin === '' ? (
        <LoginForm save={save} />
      ) : (
        <div className="stack">
          <p className="sm">
            <span className="med">{t('settings.proxy.stored', { proxy: proxyWithLogin })}</span>{' '}
            <span className="t2">
              {t(view.isTokenEncrypted ? 'settings.hub.tokenEncrypted' : 'settings.proxy.plain')}
            </span>
          </p>
          <div className="row wrap">
            <Button onPress={() => void save(api.settings.setProxyLogin({ login: null }))}>
              {t('settings.proxy.remove')}
            </Button>
          </div>
        </div>
      )}
    </SettingCard>
  );
}

function LoginForm({ save }: { readonly save: Saver['save'] }): ReactElement {
  const { t } = useTexts();
  const [draft, setDraft] = useState({ proxy: '', name: '', password: '' });
  const [isChecked, setChecked] = useState(false);
  const login = proxyLoginSchema.safeParse(draft);
  const isProxyWrong = !proxyLoginSchema.shape.proxy.safeParse(draft.proxy).success;
  const submit = (): void => {
    setChecked(true);
    if (login.success) void save(api.settings.setProxyLogin({ login: login.data }));
  };
  return (
    <Form onSubmit={submit}>
      <TextField
        label={t('settings.proxy.address')}
        help={t('settings.proxy.addressHelp')}
        isMono
        maxLength={300}
        value={draft.proxy}
        onChange={(proxy) => setDraft({ ...draft, proxy })}
        error={isChecked && isProxyWrong ? t('settings.proxy.addressWrong') : undefined}
      />
      <TextField
        label={t('common.name')}
        maxLength={200}
        value={draft.name}
        onChange={(name) => setDraft({ ...draft, name })}
        error={isChecked && draft.name === '' ? t('settings.proxy.nameMissing') : undefined}
      />
      <TextField
        label={t('settings.proxy.password')}
        type="password"
        maxLength={500}
        value={draft.password}
        onChange={(password) => setDraft({ ...draft, password })}
      />
      <div className="row wrap">
        <Button type="submit">{t('settings.proxy.store')}</Button>
      </div>
    </Form>
  );
}
