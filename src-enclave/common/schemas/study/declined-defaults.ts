// Works out which of the defaults a study does without, although its kind of training and server allow them. It reads only the terms, so
// it also describes a study that was created under other defaults.

import { sentence, type Sentence } from '../../i18n/sentence.ts';
import type { StudyDefault } from '../../options/study-defaults.ts';
import { minSecureSum } from '../../wire/aggregation-rule.ts';
import { decodeTerms } from './decode-terms.ts';
import type { StudyTerms } from './stored-terms.ts';
import { isUnattested } from './unattested.ts';

function declinedDefaults(terms: StudyTerms): readonly StudyDefault[] {
  const { mode, isSecure, hospitals, counts, flower, keepsModel, privacy } = decodeTerms(terms);
  // A validation study trains nothing, and always reports results.
  if (counts?.given !== undefined) return [];
  const hasSums = hospitals.length >= minSecureSum(hospitals.length, terms);
  const declined: Readonly<Record<StudyDefault, boolean>> = {
    secureAggregation: !isSecure && mode !== 'split' && hasSums,
    together: mode === 'rounds' && (hasSums || !(flower ?? privacy)),
    results: counts?.results === undefined && !flower && !keepsModel && hospitals.length > 1,
    epsilon: isUnattested(terms) && privacy === undefined,
  };
  return (['secureAggregation', 'together', 'results', 'epsilon'] as const).filter((name) => declined[name]);
}

/** Names the defaults that the study does without, or returns undefined if it has them all. */
export function declinedSentence(terms: StudyTerms): Sentence | undefined {
  const defaults = declinedDefaults(terms).map((name) => sentence(`terms.declined.${name}`));
  return defaults.length === 0 ? undefined : sentence('terms.declined.list', { defaults });
}
