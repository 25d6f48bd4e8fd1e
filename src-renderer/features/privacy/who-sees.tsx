// Shows what each party to a study can learn about this hospital's rows. It never just calls a study "private", but always says from whom
// and to what extent.

import type { ReactElement } from 'react';
import {
  decodeTerms,
  describeServerView,
  lacksEvidence,
  renderMessage,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues, type KeyValue } from '../../components/key-values.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { correctGuessesPerHundred } from './epsilon-choice.tsx';

type Terms = StudyView['terms'];

/**
 * Returns true if a hospital could work out another's update: with only two contributions, the mean and one of them reveal the other. This
 * does not apply to split training, where no aggregate of hospitals' updates comes back.
 */
export function canWorkOutOthers(terms: Terms): boolean {
  return terms.minimumHospitals <= 2 && terms.recipe.federation.mode !== 'split';
}

type Seen = {
  readonly operator: 'operatorAll' | 'operatorMemory' | 'operatorSealed';
  readonly others: 'othersKept' | 'othersSplit' | 'othersSteps' | 'othersRounds';
  /** Null for a study on a Flower SuperLink, which has no Cloister study office. */
  readonly office: 'officeKept' | 'officeSums' | 'officeCounts' | null;
};

export function seenBy({ terms, software }: Pick<StudyView, 'terms' | 'software'>): Seen {
  const { mode, keepsModel, isSecure, isSimulated, flower } = decodeTerms(terms);
  const ifAttested = software && software.server !== 'confidential' ? 'operatorMemory' : 'operatorSealed';
  const othersIn = { rounds: 'othersRounds', steps: 'othersSteps', split: 'othersSplit' } as const;
  return {
    operator: isSimulated || lacksEvidence(terms) ? 'operatorAll' : ifAttested,
    others: keepsModel ? 'othersKept' : othersIn[mode],
    office: flower !== undefined ? null : keepsModel ? 'officeKept' : isSecure ? 'officeSums' : 'officeCounts',
  };
}

export function WhoSees({
  study,
}: {
  readonly study: Pick<StudyView, 'terms' | 'software' | 'hidingEpsilon'>;
}): ReactElement {
  const { t, format, language } = useTexts();
  const { terms, hidingEpsilon: epsilon } = study;
  const seen = seenBy(study);
  const line = (who: 'server' | 'operator' | 'others' | 'office' | 'model' | 'counts', value: string): KeyValue => ({
    term: t(who === 'counts' ? 'counts.seers' : `privacy.sees.${who}`),
    value,
  });
  const choice = terms.recipe.federation.mode === 'split' ? ` ${t('privacy.sees.officeChooses')}` : '';
  const others = t(`privacy.sees.${seen.others}`);
  return (
    <Card title={t('privacy.sees.title')} help={t('privacy.sees.help')}>
      <KeyValues
        items={[
          line(
            'server',
            `${renderMessage(describeServerView(terms, { ...study, hasNoise: epsilon !== null }), language)}.`,
          ),
          line('operator', t(`privacy.sees.${seen.operator}`)),
          line('others', canWorkOutOthers(terms) ? `${others} ${t('privacy.sees.othersTwo')}` : others),
          ...(seen.office === null ? [] : [line('office', t(`privacy.sees.${seen.office}`) + choice)]),
          ...(terms.counts ? [line('counts', t('counts.sees'))] : []),
          line(
            'model',
            epsilon === null
              ? t('privacy.sees.unbounded')
              : t('privacy.sees.bounded', {
                  right: format.count(correctGuessesPerHundred(epsilon)),
                  epsilon: format.epsilon(epsilon),
                }),
          ),
        ]}
      />
    </Card>
  );
}
