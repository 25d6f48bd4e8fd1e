// The Server tab for a real study whose server is not attested. There is no evidence to show: only the server's key is checked.

import type { ReactElement } from 'react';
import type { StudyView } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { UnattestedNote } from '../studies/unattested.tsx';
import { TrustHead } from './trust-head.tsx';
import { TwoSides } from './two-sides.tsx';

export function UnattestedServer({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { proof } = study.progress;
  return (
    <>
      <TrustHead
        kind="caution"
        headline={t('trust.server.unattested.headline')}
        text={
          proof === null
            ? t('trust.server.unreached')
            : t('trust.server.unattested.checked', { time: format.dateTime(proof.atMs) })
        }
      >
        <TwoSides study={study} />
      </TrustHead>
      <UnattestedNote study={study} />
    </>
  );
}
