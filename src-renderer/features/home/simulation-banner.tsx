// The permanent "Simulation" banner at the top of every page of a simulated run.

import type { ReactElement } from 'react';
import { Banner } from '../../components/banner.tsx';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function SimulationBanner(): ReactElement {
  const { t } = useTexts();
  return (
    <Banner
      title={t('home.simulation.title')}
      action={{
        label: t('home.simulation.what'),
        onPress: () => go({ kind: 'help', topic: 'limits', code: null }),
      }}
    >
      {t('home.simulation.text')}
    </Banner>
  );
}
