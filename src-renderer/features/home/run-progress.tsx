// How far the reading of the texts is, or a training in one place.

import type { ReactElement } from 'react';
import type { RunNow } from '../../../src-main/contract/index.ts';
import { ProgressLine } from '../../components/progress-line.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export function RunProgress({ now }: { readonly now: RunNow }): ReactElement | null {
  const { t, format } = useTexts();
  const { states, phase, step, steps } = now;
  if (states === null && (phase !== 'training' || steps === 0)) return null;
  const share = states === null ? step / steps : states.doneBytes / states.totalBytes;
  return (
    <ProgressLine
      label={t(states === null ? 'home.progress.training' : 'home.progress.reading')}
      value={share}
      count={format.percent(share, 0)}
    />
  );
}
