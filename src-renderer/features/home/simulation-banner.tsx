// “Simulation.” over every page of a simulated run; it cannot be dismissed.

import type { ReactElement } from 'react';
import { sampleOfFile } from '../../../src-main/contract/index.ts';
import { Banner } from '../../components/banner.tsx';
import { go } from '../../app/places.ts';
import { useRunWords } from '../../app/run-words.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type SimulationBannerProps = {
  readonly hospitals: number;
  /** As the run names it; null where it is not known yet. */
  readonly dataset: string | null;
};

export function SimulationBanner({ hospitals, dataset }: SimulationBannerProps): ReactElement {
  const { t, format } = useTexts();
  const words = useRunWords();
  const isSample = dataset === null || sampleOfFile(dataset) !== null;
  return (
    <Banner
      title={t('home.simulation.title')}
      action={{
        label: t('home.simulation.what'),
        onPress: () => go({ kind: 'help', topic: 'limits', code: null }),
      }}
    >
      {!isSample
        ? t('home.simulation.own', {
            hospitals: format.count(hospitals),
            dataset: dataset === null ? '' : words.data(dataset),
          })
        : hospitals === 4
          ? t('home.simulation.four')
          : t('home.simulation.text', { count: hospitals, hospitals: format.count(hospitals) })}
    </Banner>
  );
}
