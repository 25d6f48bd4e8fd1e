// Says how a study that has ended was protected.

import type { ReactElement } from 'react';
import { decodeTerms, type StudyTerms, type StudyView } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { FactList } from '../../components/fact-list.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { protectionsOf } from './protections.ts';
import './protections.css';

type ProtectionsCardProps = { readonly terms: StudyTerms; readonly study: StudyView | null };

export function ProtectionsCard({ terms, study }: ProtectionsCardProps): ReactElement {
  const { t, format } = useTexts();
  // The terms' ε holds for all hospitals, even if this one chose a smaller value.
  const epsilon = decodeTerms(terms).privacy?.epsilon ?? study?.hidingEpsilon ?? null;
  const values = { epsilon: epsilon === null ? '' : format.epsilon(epsilon) };
  return (
    <Card title={t('finishedStudy.protected')}>
      <div className="protections">
        <FactList
          isStacked
          facts={protectionsOf(terms, study).map(({ id, kind }) => ({
            kind,
            title: t(`finishedStudy.protections.${id}.title`, values),
            text: t(`finishedStudy.protections.${id}.text`),
          }))}
        />
      </div>
    </Card>
  );
}
