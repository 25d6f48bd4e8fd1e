// Says which columns are kept as the record ID, wherever a steward signs or reads a dataset's summary.

import type { IdentifyingIds } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function useRecordIdSummary(columns: readonly string[], found: IdentifyingIds | null = null): string {
  const { t, say, format } = useTexts();
  const names = format.list(columns);
  if (found === null) return t('importing.signOff.recordId', { names });
  return t('importing.signOff.identifyingIds', { names, kind: say(`governance.classes.${found.class}`) });
}
