// What the screens need to show and edit a reading of the patients' consent.

export { fhirRefusals, isConsentProblem } from '../../src-enclave/common/schemas/datasets/refusals.ts';
export {
  type ConsentAnswer,
  type ConsentChoice,
  type ConsentColumn,
  type ConsentFindings,
  awaitsSteward,
  cellMeanings,
  confirmationOf,
  consentCandidates,
  draftOf,
  listKinds,
  maxInlineListBytes,
  withColumn,
  withoutSource,
} from '../../src-enclave/common/schemas/datasets/consent-reading.ts';
export {
  consentReadingWords,
  idKindChoices,
  readingFacts,
  sayReadingDoubts,
  sayReadingResult,
} from '../../src-enclave/common/i18n/consent-reading-messages.ts';
