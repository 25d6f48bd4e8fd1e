// What a study means for this hospital, in a few sentences for whoever has to decide. The terms themselves stand below.

import type { ReactElement } from 'react';
import { trainsWords, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { guessedOf } from '../privacy/hiding-choice.tsx';
import { canWorkOutOthers } from '../privacy/who-sees.tsx';

type PlainTermsProps = {
  readonly study: StudyView;
  /** Brings into view where one agrees, if that is still to be done. */
  readonly onAgreement?: () => void;
};

export function PlainTerms({ study, onAgreement }: PlainTermsProps): ReactElement {
  const { t, format } = useTexts();
  const { terms } = study;
  const { recipe, steps, hospitals, isSimulated, flower } = terms;
  const epsilon = study.hidingEpsilon;
  const leaves = ((): string => {
    if (recipe.split !== undefined) return t('studies.plain.leavesSplit');
    const size = format.bytes(steps === undefined ? terms.adapterBytes : terms.adapterBytes / 2);
    return steps === undefined
      ? t('studies.plain.leavesRounds', { count: terms.rounds, rounds: format.count(terms.rounds), size })
      : t('studies.plain.leavesSteps', { size, rows: format.count(steps.leastRows) });
  })();
  const sentences = [
    t('studies.plain.asks', { office: terms.office }),
    t('studies.plain.learns', { count: hospitals.length - 1, others: format.count(hospitals.length - 1) }),
    leaves,
    ...(epsilon === null
      ? []
      : [t(recipe.split ? 'privacy.plainSplit' : 'privacy.plain', { right: format.count(guessedOf(epsilon)) })]),
    ...(trainsWords(recipe) ? [t('studies.plain.words')] : []),
    ...(canWorkOutOthers(terms) ? [t('studies.plain.twoHospitals')] : []),
    t(isSimulated ? 'studies.plain.simulated' : flower === undefined ? 'studies.plain.proves' : 'studies.plain.flower'),
    t('studies.plain.leave'),
  ];
  return (
    <Card
      title={t('studies.terms.plain')}
      end={
        onAgreement === undefined ? undefined : (
          <Button size="sm" onPress={onAgreement}>
            {t('studies.terms.toAgreement')}
          </Button>
        )
      }
    >
      <ul className="sentences">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </Card>
  );
}
