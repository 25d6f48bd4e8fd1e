// Tells a browser's user where pad books belong, because a browser cannot choose a folder on the computer that runs Cloister.

import type { ReactElement } from 'react';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function ShelfNote(): ReactElement {
  const { t } = useTexts();
  const { answer: shelf } = useCallResult(async () => await api.pads.shelf(), 'shelf');
  return (
    <Note tone="info">
      {t('trust.pad.browser')} <span className="mono">{shelf}</span>
    </Note>
  );
}
