// The Settings page, with one card per topic. Changes are saved immediately, and invalid values are reported and not saved.

import { useEffect, useState, type ReactElement } from 'react';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Link } from '../../components/link.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { formatPlace } from '../../app/places.ts';
import { appStore, readAll, useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { AboutFacts } from '../help/about-facts.tsx';
import { BaseModels } from '../models/base-models.tsx';
import {
  AppearanceCard,
  ChartsCard,
  ClosingCard,
  LoginCard,
  NewStudiesSetting,
  NotificationsCard,
} from './general-cards.tsx';
import { HubCard } from './hub-card.tsx';
import { ProxyCard } from './proxy-card.tsx';
import { StorageCard } from './storage-card.tsx';
import { StoredDataCard } from './stored-data-card.tsx';
import { UpdatesCard } from './updates-card.tsx';
import { Unread } from '../frame/unread.tsx';
import './settings.css';

export function SettingsScreen(): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      <PageHeader title={t('common.settings')} help={t('settings.help')} />
      <Cards />
    </div>
  );
}

function Cards(): ReactElement {
  const { t } = useTexts();
  const view = useApp((state) => state.settings);
  const info = useApp((state) => state.info);
  const isRead = view !== null && info !== null;
  const { failure, read } = useReading(isRead);
  if (!isRead) return <Unread failure={failure} shapes={['lines']} onRetry={read} />;
  const { settings } = view;
  return (
    <>
      <AppearanceCard settings={settings} info={info} />
      <BaseModels />
      <div className="split even">
        <ChartsCard settings={settings} />
        <ClosingCard settings={settings} info={info} />
      </div>
      <LoginCard settings={settings} info={info} />
      <NotificationsCard settings={settings} info={info} />
      <NewStudiesSetting settings={settings} />
      <HubCard view={view} />
      <ProxyCard view={view} info={info} />
      <UpdatesCard settings={settings} info={info} />
      <StoredDataCard />
      <StorageCard shell={info.shell} />
      <Card
        title={t('settings.about.title')}
        foot={<Link href={formatPlace({ kind: 'help', topic: 'about', code: null })}>{t('settings.about.more')}</Link>}
      >
        <AboutFacts info={info} />
      </Card>
    </>
  );
}

/** Retries loading the settings if the store has none, and returns the error if that fails. The normal background load ignores errors. */
function useReading(isRead: boolean): { readonly failure: FailureRecord | null; readonly read: () => Promise<void> } {
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const read = async (): Promise<void> => {
    setFailure(null);
    try {
      await Promise.all([api.settings.get(), api.app.info()]);
      const { settings, info } = appStore.getState();
      if (settings === null || info === null) await readAll();
    } catch (error) {
      setFailure(failureOf(error));
    }
  };
  useEffect(() => {
    if (!isRead) void read();
  }, [isRead]);
  return { failure, read };
}
