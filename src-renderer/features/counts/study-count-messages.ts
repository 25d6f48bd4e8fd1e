// Builds the text about a study's counts for the plain-language terms on a hospital's page.

import { countsAlone, renderMessage, termRows, type StudyView } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export type TermsReader = Pick<StudyView, 'terms'> & Partial<Pick<StudyView, 'hospital' | 'validates'>>;

/** Returns sentences that say what is counted, and that warn if the sum protects a hospital's counts poorly or ε does not cover them. */
export function useCountSentences(study: TermsReader): readonly string[] {
  const { t, language } = useTexts();
  const { terms, validates, hospital = '' } = study;
  if (terms.counts === undefined) return [];
  const { feasibility, results } = terms.counts;
  const cautions = termRows(terms, undefined, study).flatMap(({ says }) =>
    typeof says === 'object' &&
    says !== null &&
    'code' in says &&
    /^counts\.terms\.(?:two|single|noNoise)$/.test(says.code)
      ? renderMessage(says, language)
      : [],
  );
  const isByName = countsAlone(terms, validates ? 'validation' : 'results', hospital) && results !== undefined;
  return [
    ...(validates ? [t('counts.plain.validates')] : []),
    ...(isByName
      ? []
      : [t(`counts.plain.${validates || !feasibility ? 'results' : results ? 'both' : 'feasibility'}`)]),
    ...cautions.map((said) => `${said.charAt(0).toUpperCase()}${said.slice(1)}.`),
  ];
}
