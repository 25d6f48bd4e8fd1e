// The progress bar of a run while it is reading the texts, cross-validating or training without federation.

import type { ReactElement } from 'react';
import type { RunNow } from '../../../src-main/contract/index.ts';
import { ProgressLine } from '../../components/progress-line.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

function progressOf({ states, fold, phase, step, steps }: RunNow) {
  if (states !== null) return { of: 'reading', share: states.doneBytes / states.totalBytes } as const;
  if (fold) return { of: 'folds', share: fold.done / fold.of } as const;
  return phase === 'training' && steps > 0 ? ({ of: 'training', share: step / steps } as const) : null;
}

export function RunProgress({ now }: { readonly now: RunNow }): ReactElement | null {
  const { t, format } = useTexts();
  const progress = progressOf(now);
  if (progress === null) return null;
  const { of, share } = progress;
  return <ProgressLine label={t(`home.progress.${of}`)} value={share} count={format.percent(share, 0)} />;
}
