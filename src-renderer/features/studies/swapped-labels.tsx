// The panel for a study that has paused because this hospital's labels seem to be swapped. The user can correct them, and confirm them.

import type { ReactElement } from 'react';
import type { FailureRecord, StudyView } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import type { Fact } from '../../components/fact-list.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';

export function SwappedLabels(props: {
  readonly study: StudyView;
  readonly failure: FailureRecord;
  readonly facts: readonly Fact[];
}): ReactElement {
  const { id, progress } = props.study;
  const { t } = useTexts();
  const action = (kind: 'correct' | 'confirm', onPress: () => void) => ({
    id: kind,
    who: t('studies.notPermitted.who'),
    title: t(`studies.swapped.${kind}.title`),
    text: t(`studies.swapped.${kind}.text`),
    button: { label: t(`studies.swapped.${kind}.button`), onPress },
  });
  return (
    <FailurePanel
      failure={props.failure}
      atMs={progress.phaseSinceMs}
      facts={props.facts}
      actions={[
        action('correct', () => go({ kind: 'study', id, tab: 'terms' })),
        action('confirm', () => void attempt(api.studies.confirmLabels({ id }))),
      ]}
    />
  );
}
