// Tells the user what is kept from a test run and for how long.

import type { ReactElement } from 'react';
import { testRunDays } from '../../../src-main/contract/index.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function TestRunKept(): ReactElement {
  const { t, format } = useTexts();
  // A browser uploads the file, so in that shell a copy of it is kept too.
  const isCopied = useApp(({ info }) => info?.shell === 'browser');
  return <>{t(isCopied ? 'trial.keptCopy' : 'trial.kept', { days: format.count(testRunDays) })}</>;
}
