// The permanent "Simulated study" banner at the top of every page of such a study.

import type { ReactElement } from 'react';
import { Banner } from '../../components/banner.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function SimulatedStudyBanner(): ReactElement {
  const { t } = useTexts();
  return <Banner title={t('studies.simulated.title')}>{t('studies.simulated.text')}</Banner>;
}
