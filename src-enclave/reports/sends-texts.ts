// Decides from the table of disclosures whether a report may say that the records stayed at the hospitals.

import { disclosuresOf } from '../common/schemas/study/disclosures.ts';
import { decodeTerms, type StudyTerms } from '../common/schemas/study/study.ts';

/** True if the hospital sends something for each text from which that text can be recovered. */
export const sendsTexts = (terms: StudyTerms, validates = false): boolean =>
  disclosuresOf(terms, { validates, hasNoise: decodeTerms(terms).privacy !== undefined }).some(
    ({ kind }) => kind === 'hidden-states' || kind === 'text-words',
  );
