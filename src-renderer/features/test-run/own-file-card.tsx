// The "Use my own file" card, which leads to labelling or a test run on the user's own data. One click opens the file picker.

import type { ReactElement } from 'react';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { go } from '../../app/places.ts';
import { useSourceChoice } from '../../app/use-source-choice.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SourceProgress, SourceRefused, SourceTrigger } from '../dataset-import/source-choosing.tsx';
import { chooseForTestRun, useTestRun } from './test-run-store.ts';
import './test-run.css';

function showSamples(): void {
  useTestRun.setState({ file: null });
  go({ kind: 'trial' });
}

type OwnFileProps = { readonly headingLevel: 2 | 3; readonly offersSample?: boolean };

export function OwnFileCard(props: Pick<OwnFileProps, 'offersSample'>): ReactElement {
  const { t } = useTexts();
  return (
    <Card label={t('trial.own.title')}>
      <OwnFile headingLevel={2} {...props} />
    </Card>
  );
}

export function OwnFile({ headingLevel, offersSample = true }: OwnFileProps): ReactElement {
  const { t } = useTexts();
  const choice = useSourceChoice(async (file) => {
    chooseForTestRun(file);
    go({ kind: 'trial' });
    await Promise.resolve();
  });
  const Heading = `h${headingLevel}` as const;
  return (
    <div className="stack">
      <div className="own-file">
        <div className="grow">
          <Heading>{t('trial.own.title')}</Heading>
          <p className="sm t2">{t('trial.own.text')}</p>
        </div>
        <div className="row wrap">
          <SourceTrigger choice={choice} kind="file">
            {(press) => (
              <Button icon="upload" {...press}>
                {t('trial.own.file')}
              </Button>
            )}
          </SourceTrigger>
          <SourceTrigger choice={choice} kind="folder">
            {(press) => (
              <Button icon="folder" {...press}>
                {t('trial.own.folder')}
              </Button>
            )}
          </SourceTrigger>
          {offersSample ? (
            <Button variant="quiet" onPress={showSamples}>
              {t('trial.own.sample')}
            </Button>
          ) : null}
        </div>
      </div>
      <SourceProgress choice={choice} />
      <SourceRefused failure={choice.failure} />
    </div>
  );
}
