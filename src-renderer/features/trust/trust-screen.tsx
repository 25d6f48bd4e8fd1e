// The Trust page, which shows the tab named in the URL.

import type { ReactElement } from 'react';
import { PageHeader } from '../../components/page-header.tsx';
import { Tabs } from '../../components/tabs.tsx';
import { padUseOf, type PadUse, type StudyView } from '../../../src-main/contract/index.ts';
import { isTakingPart } from '../../app/study-facts.ts';
import { useApp } from '../../app/use-app.ts';
import { go, trustTabs, type TrustTab } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { KnownHospitalsTab } from '../consortium/known-hospitals-tab.tsx';
import { CheckupTab } from './checkup-tab.tsx';
import { ComputerTab } from './computer-tab.tsx';
import { EgressTab } from './traffic-tab.tsx';
import { PadTab } from './pad-tab.tsx';
import { ServerTab } from './server-tab.tsx';
import './trust.css';

export function TrustScreen({ tab }: { readonly tab: TrustTab }): ReactElement {
  const { t } = useTexts();
  return (
    <div className="page">
      <PageHeader title={t('trust.title')} help={t('trust.help')} />
      <Tabs
        label={t('trust.title')}
        tabs={trustTabs.map((id) => ({ id, label: t(`trust.tabs.${id}`) }))}
        selected={tab}
        onSelect={(id) => go({ kind: 'trust', tab: id })}
      >
        <TabBody tab={tab} />
      </Tabs>
    </div>
  );
}

/** Returns the largest pad consumption per round or step among this hospital's active studies, or null if none uses a pad book. */
function largestPadUse(studies: readonly StudyView[] | null): PadUse | null {
  const uses = (studies ?? [])
    .filter((study) => isTakingPart(study) && study.terms.channel === 'pad')
    .map(({ terms }) => padUseOf(terms));
  return uses.toSorted((left, right) => right.bytes - left.bytes)[0] ?? null;
}

function TabBody({ tab }: { readonly tab: TrustTab }): ReactElement {
  const padUse = largestPadUse(useApp(({ studies }) => studies));
  switch (tab) {
    case 'server':
      return <ServerTab />;
    case 'hospitals':
      return <KnownHospitalsTab />;
    case 'computer':
      return <ComputerTab />;
    case 'left':
      return <EgressTab />;
    case 'pad':
      return <PadTab padUse={padUse} />;
    case 'checkup':
      return <CheckupTab />;
  }
}
