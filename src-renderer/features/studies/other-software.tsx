// The panel for a study that has stopped because the study office now accepts different server software. The user can approve that software
// or leave the study.

import type { ReactElement } from 'react';
import { saySoftware, type FailureRecord, type StudyView } from '../../../src-main/contract/index.ts';
import { go } from '../../app/places.ts';
import type { Fact } from '../../components/fact-list.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { approveSoftware } from './study-commands.ts';

export function OtherSoftware(props: {
  readonly study: StudyView;
  readonly failure: FailureRecord;
  readonly facts: readonly Fact[];
}): ReactElement {
  const { id, software, progress } = props.study;
  const { t, language } = useTexts();
  const who = t('studies.notPermitted.who');
  // Approval is offered only once the new policy has loaded. Until then, `software` still describes the previous software.
  const approving =
    software?.isApproved === false
      ? [
          {
            id: 'approve',
            who,
            title: t('studies.software.title'),
            text: saySoftware(software, language),
            button: { label: t('studies.software.button'), onPress: () => void approveSoftware(id, software.digest) },
          },
        ]
      : [];
  const leaving = {
    id: 'leave',
    who,
    title: t('studies.withdrawn.leaveTitle'),
    text: t('studies.withdrawn.leave'),
    button: { label: t('studies.withdrawn.leaveButton'), onPress: () => go({ kind: 'study', id, tab: 'leave' }) },
  };
  return (
    <FailurePanel
      failure={props.failure}
      atMs={progress.phaseSinceMs}
      facts={props.facts}
      actions={[...approving, leaving]}
    />
  );
}
