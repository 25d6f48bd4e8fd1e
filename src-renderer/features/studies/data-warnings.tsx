// Shows what a hospital's own checks found in its data during a study. The notes remain after the study, because they qualify its results.

import type { ReactNode } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

const codes = ['labels-swapped', 'test-people-known', 'test-rows-repeated', 'delta-large'] as const;

export function DataWarnings({ warnings }: Pick<StudyView['progress'], 'warnings'>): ReactNode {
  const { t } = useTexts();
  return codes
    .filter((code) => warnings.some((warning) => warning.code === code))
    .map((code) => (
      <Note tone="caution" key={code}>
        {t(`runs.remarks.${code}`)}
      </Note>
    ));
}
