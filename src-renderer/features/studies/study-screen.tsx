// A study's one page, for a hospital, the study office, or a computer that is both. Its tabs are the progress, the terms, the hospitals and
// leaving. The available actions are in the header above the tabs.

import { useEffect, type ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { Tabs } from '../../components/tabs.tsx';
import { go, studyTabs, type StudyTab } from '../../app/places.ts';
import { markResultSeen } from '../../app/seen-results.ts';
import { allStudies, findStudy, type StudyRoles } from '../../app/study-roles.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { finishedAtMs } from '../study-page/next-steps.ts';
import { AgreeCard } from './agree-card.tsx';
import { AskTab } from './ask-tab.tsx';
import { HospitalsTab } from './hospitals-tab.tsx';
import { LeaveTab } from './leave-tab.tsx';
import { StudyTag } from './study-tag.tsx';
import { StudyActions } from './study-actions.tsx';
import { StudyLive } from './study-live.tsx';
import { SimulatedStudyBanner } from './simulated-banner.tsx';
import { OfficeTermsTab, TermsTab } from './terms-tab.tsx';
import { UnattestedTag } from './unattested.tsx';
import { decodeTerms } from '../../../src-main/contract/index.ts';
import './studies.css';

/** @param id The ID of the hospital's study or of the office. */
export function StudyScreen({ id, tab }: { readonly id: string; readonly tab: StudyTab | null }): ReactElement {
  const { t } = useTexts();
  const studies = useApp((state) => state.studies);
  const offices = useApp((state) => state.offices);
  const roles = findStudy(allStudies(studies, offices), id);
  const finished = roles !== undefined && finishedAtMs(roles) !== null ? roles.id : null;
  useEffect(() => {
    if (finished !== null) markResultSeen(finished);
  }, [finished]);
  const breadcrumb = [{ label: t('studies.title'), onPress: () => go({ kind: 'studies' }) }];
  if (roles === undefined && (studies === null || offices === null)) return <Loading shapes={['lines']} />;
  if (roles === undefined)
    return (
      <div className="page">
        <PageHeader title={t('app.places.study')} breadcrumb={breadcrumb} />
        <EmptyState
          icon="study"
          title={t('studies.missing.title')}
          actions={<Button onPress={() => go({ kind: 'studies' })}>{t('studies.missing.back')}</Button>}
        >
          {t('office.missing')}
        </EmptyState>
      </div>
    );
  const { title, terms, study, office } = roles;
  const hasTab: Readonly<Record<StudyTab, boolean>> = {
    progress: true,
    ask: study !== null && decodeTerms(study.terms).keepsModel,
    terms: terms !== null,
    hospitals: true,
    leave: study !== null,
  };
  const selected =
    tab !== null && hasTab[tab] ? tab : study?.state === 'invited' && office === null ? 'terms' : 'progress';
  return (
    <div className="page">
      {terms?.isSimulated === true ? <SimulatedStudyBanner /> : null}
      <PageHeader
        title={title}
        breadcrumb={breadcrumb}
        help={office === null ? terms?.office : t('office.help', { folder: office.folderName })}
        tag={
          <>
            <StudyTag roles={roles} /> <UnattestedTag terms={terms} />
          </>
        }
        actions={<StudyActions roles={roles} />}
      />
      <Tabs
        label={title}
        tabs={studyTabs.filter((one) => hasTab[one]).map((one) => ({ id: one, label: t(`studies.tabs.${one}`) }))}
        selected={selected}
        onSelect={(one) => go({ kind: 'study', id, tab: one })}
      >
        <TabBody roles={roles} tab={selected} />
      </Tabs>
    </div>
  );
}

function TabBody({ roles, tab }: { readonly roles: StudyRoles; readonly tab: StudyTab }): ReactElement | null {
  const { study, terms } = roles;
  switch (tab) {
    case 'progress':
      return <StudyLive roles={roles} />;
    case 'ask':
      return study && <AskTab study={study} key={study.id} />;
    case 'terms':
      if (study === null) return terms && <OfficeTermsTab terms={terms} />;
      return (
        <TermsTab study={study}>
          {study.state === 'invited' ? <AgreeCard study={study} key={study.id} /> : undefined}
        </TermsTab>
      );
    case 'hospitals':
      return <HospitalsTab roles={roles} />;
    case 'leave':
      return study && <LeaveTab study={study} />;
  }
}
