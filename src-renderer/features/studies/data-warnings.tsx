// Shows what a hospital's own checks found in its data during a study. The notes remain after the study, because they qualify its results.
// A note about a small pad book lasts only while the study runs.

import type { ReactNode } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

const codes = ['labels-swapped', 'test-people-known', 'test-rows-repeated', 'delta-large'] as const;

export function DataWarnings({ study: { state, progress } }: { readonly study: StudyView }): ReactNode {
  const { t } = useTexts();
  const has = (code: string): boolean => progress.warnings.some((warning) => warning.code === code);
  const notes = [
    ...codes.filter(has).map((code) => t(`runs.remarks.${code}`)),
    ...(state === 'running' && has('pad-book-small') ? [t('joining.padSmall')] : []),
  ];
  return notes.map((note) => (
    <Note tone="caution" key={note}>
      {note}
    </Note>
  ));
}
