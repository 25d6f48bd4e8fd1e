// The error panel for a server that failed attestation: which check failed, what is safe and who can do what. There is deliberately no way
// to connect anyway.

import type { ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { refusalCode } from '../../app/study-facts.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { resumeStudy, saveEvidence } from '../studies/study-commands.ts';
import { refusedSteps } from './server-chain.ts';

const verdicts = { held: 'proved', failed: 'failed', notChecked: 'notChecked' } as const;

export function ServerRefused({ study }: { readonly study: StudyView }): ReactElement | null {
  const { t, format } = useTexts();
  const { refusal } = study.progress;
  if (refusal === null) return null;
  const time = format.time(refusal.atMs);
  const steps = refusedSteps(refusal).map(({ id, outcome }) => ({
    id,
    title: t(`trust.server.chain.${id}`),
    detail: t(`trust.server.refused.${outcome}`),
    verdict: verdicts[outcome],
  }));
  const failedAt = steps.findIndex(({ verdict }) => verdict === 'failed');
  const failed = steps[failedAt];
  return (
    <FailurePanel
      failure={{
        code: refusalCode(refusal),
        detail: study.failure?.detail ?? refusal.code,
        sentence: study.failure?.sentence,
      }}
      atMs={refusal.atMs}
      explanation={
        failed === undefined
          ? undefined
          : t('trust.server.refused.where', { step: `${format.count(failedAt + 1)} (${failed.title})`, time })
      }
      steps={failed === undefined ? undefined : steps}
      facts={[
        {
          kind: 'proved',
          title: t('trust.server.refused.leftTitle'),
          text: t('trust.server.refused.nothingLeft', { bytes: format.bytes(study.bytesOut) }),
        },
        {
          kind: 'proved',
          title: t('trust.server.refused.nothingUsed'),
          text: t('trust.server.refused.nothingUsedText'),
        },
      ]}
      actions={[
        {
          id: 'office',
          who: t('app.failure.it'),
          title: t('trust.server.refused.officeTitle'),
          text: t('trust.server.refused.officeText'),
          button: { label: t('trust.server.save'), onPress: () => void saveEvidence(study.id), icon: 'download' },
        },
        {
          id: 'again',
          who: t('app.failure.anyone'),
          title: t('trust.server.refused.again'),
          text: t('trust.server.refused.againText'),
          button: {
            label: t('trust.server.refused.again'),
            onPress: () => void resumeStudy(study.id),
            icon: 'redo',
          },
        },
      ]}
    />
  );
}
