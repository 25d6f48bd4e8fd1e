// A badge with a study's state.

import type { ReactElement } from 'react';
import type { StudyState } from '../../../src-main/contract/index.ts';
import { Tag, type TagTone } from '../../components/tag.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

const tones: Readonly<Record<StudyState, TagTone>> = {
  invited: 'accent',
  running: 'proved',
  paused: 'neutral',
  failed: 'danger',
  finished: 'neutral',
  left: 'neutral',
};

export function StudyTag({ state }: { readonly state: StudyState }): ReactElement {
  const { t } = useTexts();
  return <Tag tone={tones[state]}>{t(`studies.states.${state}`)}</Tag>;
}
