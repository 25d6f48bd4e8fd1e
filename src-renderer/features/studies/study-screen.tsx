// A study's page, with tabs for its progress, terms, hospitals and leaving. The available actions are in the header above the tabs.

import type { ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Tabs } from '../../components/tabs.tsx';
import { go, studyTabs, type StudyTab } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { AgreeCard } from './agree-card.tsx';
import { AskTab } from './ask-tab.tsx';
import { HospitalsTab } from './hospitals-tab.tsx';
import { LeaveTab } from './leave-tab.tsx';
import { StudyTag } from './study-tag.tsx';
import { StudyActions } from './study-actions.tsx';
import { StudyLive } from './study-live.tsx';
import { SimulatedStudyBanner } from './simulated-banner.tsx';
import { TermsTab } from './terms-tab.tsx';
import './studies.css';

export function StudyScreen({ id, tab }: { readonly id: string; readonly tab: StudyTab | null }): ReactElement {
  const { t } = useTexts();
  const studies = useApp((state) => state.studies);
  const study = studies?.find((one) => one.id === id);
  const breadcrumb = [{ label: t('studies.title'), onPress: () => go({ kind: 'studies' }) }];
  if (studies === null) return <Loading shapes={['lines']} />;
  if (study === undefined)
    return (
      <div className="page">
        <PageHeader title={t('app.places.study')} breadcrumb={breadcrumb} />
        <EmptyState
          icon="study"
          title={t('studies.missing.title')}
          actions={<Button onPress={() => go({ kind: 'studies' })}>{t('studies.missing.back')}</Button>}
        >
          {t('studies.missing.text')}
        </EmptyState>
      </div>
    );
  const keepsModel = study.terms.recipe.split?.keepsModel === true;
  const tabs = studyTabs.filter((one) => one !== 'ask' || keepsModel);
  const selected = tab ?? (study.state === 'invited' ? 'terms' : 'progress');
  return (
    <div className="page">
      {study.terms.isSimulated ? <SimulatedStudyBanner /> : null}
      <PageHeader
        title={study.terms.title}
        breadcrumb={breadcrumb}
        help={study.terms.office}
        tag={<StudyTag state={study.state} />}
        actions={<StudyActions study={study} />}
      />
      <Tabs
        label={study.terms.title}
        tabs={tabs.map((one) => ({ id: one, label: t(`studies.tabs.${one}`) }))}
        selected={selected}
        onSelect={(one) => go({ kind: 'study', id, tab: one })}
      >
        <TabBody study={study} tab={selected} />
      </Tabs>
    </div>
  );
}

function TabBody({ study, tab }: { readonly study: StudyView; readonly tab: StudyTab }): ReactElement {
  switch (tab) {
    case 'progress':
      return <StudyLive study={study} />;
    case 'ask':
      return <AskTab study={study} key={study.id} />;
    case 'terms':
      return (
        <TermsTab study={study}>
          {study.state === 'invited' ? <AgreeCard study={study} key={study.id} /> : undefined}
        </TermsTab>
      );
    case 'hospitals':
      return <HospitalsTab study={study} />;
    case 'leave':
      return <LeaveTab study={study} />;
  }
}
