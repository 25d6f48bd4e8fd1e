// Explains why a study has stopped at this hospital, and offers the remedy.

import type { ReactElement } from 'react';
import type { FailureRecord, StudyView } from '../../../src-main/contract/index.ts';
import type { Fact } from '../../components/fact-list.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { usePermissionMessages } from '../data/permission-verdict.tsx';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { OtherSoftware } from '../studies/other-software.tsx';
import { resumeStudy, resumeWithoutWithdrawn } from '../studies/study-commands.ts';
import { SwappedLabels } from '../studies/swapped-labels.tsx';
import { ServerRefused } from '../trust/server-refused.tsx';

export function StudyProblem({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t } = useTexts();
  const { failure, progress, id } = study;
  const facts = useStudyFacts(study);
  if (progress.link.state === 'refused' && progress.refusal !== null) return <ServerRefused study={study} />;
  if (failure === null) return null;
  if (failure.code === 'not-permitted') return <NotPermitted study={study} failure={failure} facts={facts} />;
  if (failure.code === 'software-not-approved') return <OtherSoftware study={study} failure={failure} facts={facts} />;
  if (failure.code === 'labels-not-confirmed') return <SwappedLabels study={study} failure={failure} facts={facts} />;
  if (failure.code === 'people-withdrawn')
    return (
      <FailurePanel
        failure={failure}
        atMs={progress.phaseSinceMs}
        facts={facts}
        actions={[
          {
            id: 'without',
            who: t('studies.notPermitted.who'),
            title: t('studies.withdrawn.title'),
            text: t('studies.withdrawn.text'),
            button: { label: t('studies.withdrawn.button'), onPress: () => void resumeWithoutWithdrawn(id) },
          },
          {
            id: 'leave',
            who: t('studies.notPermitted.who'),
            title: t('studies.withdrawn.leaveTitle'),
            text: t('studies.withdrawn.leave'),
            button: {
              label: t('studies.withdrawn.leaveButton'),
              onPress: () => go({ kind: 'study', id, tab: 'leave' }),
            },
          },
        ]}
      />
    );
  return (
    <FailurePanel failure={failure} atMs={progress.phaseSinceMs} facts={facts} onRetry={() => void resumeStudy(id)} />
  );
}

/** Returns the error panel's statement of how much a stopped study has sent. */
function useStudyFacts({ bytesOut }: StudyView): readonly Fact[] {
  const { t, format } = useTexts();
  return [
    {
      kind: 'proved',
      title: t('studies.still.title'),
      text: bytesOut === 0 ? t('studies.still.none') : t('studies.still.sent', { size: format.bytes(bytesOut) }),
    },
  ];
}

/** Explains which governance record is missing or has expired, in the same words as the dataset's page. */
function NotPermitted(props: {
  readonly study: StudyView;
  readonly failure: FailureRecord;
  readonly facts: readonly Fact[];
}): ReactElement {
  const { study, failure, facts } = props;
  const { t } = useTexts();
  const words = usePermissionMessages();
  const registered = useApp((state) => state.registered) ?? [];
  const { dataset, study: record } = study.agreement?.registered ?? { dataset: '', study: '' };
  const [name = ''] = dataset.split('@');
  const permission = registered
    .find(({ card }) => card.dataset === name)
    ?.permissions.findLast((one) => one.study === record)?.permission;
  return (
    <FailurePanel
      failure={failure}
      facts={facts}
      atMs={study.progress.phaseSinceMs}
      onRetry={() => void resumeStudy(study.id)}
      explanation={permission?.kind === 'refused' ? words(permission) : undefined}
      actions={[
        {
          id: 'permission',
          who: t('studies.notPermitted.who'),
          title: t('studies.notPermitted.title'),
          text: t('studies.notPermitted.text'),
          button: { label: t('common.seeTheDataset'), onPress: () => go({ kind: 'dataset', name }) },
        },
      ]}
    />
  );
}
