// Builds the text about a study's counts for a hospital's page: in the plain-language terms and in the status line.

import {
  countAwaited,
  countsAlone,
  renderMessage,
  sayCountStatus,
  termRows,
  withHospitalNames,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { roundsDone } from '../studies/study-numbers.ts';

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

/** Returns a replacement for the first line of the study's status, or null if the status of the training rounds applies. */
export function useCountStatus(study: StudyView): string | null {
  const { t, language } = useTexts();
  const { state, isRunning, progress, terms, validates } = study;
  if (state === 'finished') return validates ? t('counts.validated') : null;
  if (state !== 'running' || !isRunning || progress.link.state !== 'open') return null;
  const count = countAwaited(progress.counts);
  if (count !== undefined) return sayCountStatus(withHospitalNames(terms, count), language);
  return terms.counts?.results !== undefined && roundsDone(study) >= terms.rounds ? t('counts.testing') : null;
}
