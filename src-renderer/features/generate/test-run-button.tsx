// Leads from an imported dataset of responses to its test run.

import type { ReactElement } from 'react';
import { responds } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

/** Renders nothing for other datasets. */
export function TestRunButton({ dataset }: { readonly dataset: string }): ReactElement | null {
  const { t } = useTexts();
  const entry = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === dataset));
  if (entry?.state !== 'ready' || !responds(entry.card.task)) return null;
  return (
    <Button icon="play" onPress={() => go({ kind: 'trial', dataset })}>
      {t('generate.testRun')}
    </Button>
  );
}
