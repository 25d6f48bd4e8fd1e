// The only module that the renderer imports from outside its own folder. It re-exports the contract, its helpers and the data types that it
// carries.

export * from './app-contract.ts';
export * from './error-codes.ts';
export { chosenFileSchema, type ChosenFile } from './files.ts';
export * from './menu.ts';
export * from './paper-calls.ts';
export type { PredictionState } from './predictions.ts';
export * from './settings.ts';
export * from './updates.ts';
export * from '../../src-enclave/protocol/contracts/app-records.ts';
export { auditRoles, auditScales, type AuditRole } from '../../src-enclave/protocol/datasets/audit-event.ts';
export * from '../../src-enclave/protocol/contracts/contract.ts';
export * from '../../src-enclave/protocol/datasets/data-view.ts';
export * from '../../src-enclave/protocol/datasets/dataset.ts';
export { dayOf } from '../../src-enclave/protocol/datasets/days.ts';
export * from '../../src-enclave/protocol/datasets/duo.ts';
export * from '../../src-enclave/protocol/datasets/joining.ts';
export * from '../../src-enclave/protocol/datasets/record-ids.ts';
export * from '../../src-enclave/protocol/datasets/import-facts.ts';
export type { ImportForms, PermissionForm } from '../../src-enclave/protocol/datasets/import-forms.ts';
export * from '../../src-enclave/protocol/datasets/import-steps.ts';
export * from '../../src-enclave/protocol/datasets/import-view.ts';
export * from '../../src-enclave/protocol/datasets/labelling.ts';
export * from '../../src-enclave/protocol/datasets/label-review.ts';
export * from '../../src-enclave/protocol/datasets/dataset-table.ts';
export * from '../../src-enclave/protocol/datasets/id-column.ts';
export * from '../../src-enclave/protocol/datasets/plausibility.ts';
export { LabelSpelling, type SimilarLabel } from '../../src-enclave/protocol/datasets/label-spelling.ts';
export * from '../../src-enclave/protocol/tasks/multi-label/label-values.ts';
export * from '../../src-enclave/protocol/datasets/samples.ts';
export * from '../../src-enclave/protocol/datasets/text-lengths.ts';
export * from '../../src-enclave/protocol/datasets/text-sample.ts';
export type { FilledForm, FilledValue } from '../../src-enclave/protocol/results/filled-form.ts';
export { maxSchemaCharacters, type Form, type SchemaFile } from '../../src-enclave/protocol/tasks/fields/form.ts';
export type { FormFiller, FormQueue, FormToReview } from '../../src-enclave/protocol/contracts/form-review-calls.ts';
export { defaultModel, isBuiltInModel, modelForTask } from '../../src-enclave/protocol/options/built-in-models.ts';
export { isLinearExtractor } from '../../src-enclave/protocol/tasks/fields/options.ts';
export { comparable } from '../../src-enclave/protocol/tasks/fields/comparable.ts';
export { parseUnit } from '../../src-enclave/protocol/tasks/fields/units.ts';
export { entryOf, typedValue } from '../../src-enclave/protocol/tasks/fields/typed-value.ts';
export { formWords, typeSentence } from '../../src-enclave/protocol/words/form-words.ts';
export * from '../../src-enclave/protocol/results/trial.ts';
export * from '../../src-enclave/protocol/contracts/generation-calls.ts';
export * from '../../src-enclave/protocol/results/unfit-model.ts';
export {
  hasFields,
  hasLabelSets,
  hasOffsets,
  hasPair,
  hasTarget,
  responds,
  specOf,
  supports,
  writes,
} from '../../src-enclave/protocol/tasks/index.ts';
export * from '../../src-enclave/protocol/results/tried-models.ts';
export { saySoftware } from '../../src-enclave/protocol/words/software-words.ts';
export { sayPredicted } from '../../src-enclave/protocol/words/prediction-words.ts';
export { tableFormats, type FileColumns, type TableFormat } from '../../src-enclave/protocol/results/predictions.ts';
export * from '../../src-enclave/protocol/datasets/records.ts';
export { labelTable, type LabelTable } from '../../src-enclave/protocol/words/label-words.ts';
export { resultOfHospital, resultOfOffice, resultOfRun } from '../../src-enclave/protocol/results/result-model.ts';
export { sayStages, stageWords } from '../../src-enclave/protocol/words/stage-words.ts';
export { modelsTable, sayKept } from '../../src-enclave/protocol/words/kept-words.ts';
export { sayRefusal } from '../../src-enclave/protocol/words/refusal-words.ts';
export {
  simulationChoiceSchema,
  trainingChoiceSchema,
  trialRun,
  type RunEstimateRequest,
  type ChosenRun,
  type SimulationChoice,
} from '../../src-enclave/protocol/contracts/run-calls.ts';
export * from '../../src-enclave/protocol/results/case-figures.ts';
export * from '../../src-enclave/protocol/words/case-words.ts';
export type { CaseFigures, Measure } from '../../src-enclave/protocol/results/metrics.ts';
export * from '../../src-enclave/protocol/results/confidence-intervals.ts';
export { minHospitalsInSum, isSecure } from '../../src-enclave/protocol/wire/aggregation-rule.ts';
export * from '../../src-enclave/protocol/words/finding-words.ts';
export * from '../../src-enclave/protocol/words/hospital-names.ts';
export * from '../../src-enclave/protocol/words/mistake-words.ts';
export { partsOf, type ShownAnswer } from '../../src-enclave/protocol/results/generation-metrics.ts';
export { writtenRows, writtenWords } from '../../src-enclave/protocol/words/generation-words.ts';
export { noteInWords, type DataNote } from '../../src-enclave/protocol/words/note-words.ts';
export { createFormat, formatIn, type Format } from '../../src-enclave/protocol/words/number-format.ts';
export { gaussianAttackAccuracy } from '../../src-enclave/protocol/dp/gaussian-noise.ts';
export { costlyChoices } from '../../src-enclave/protocol/dp/costly-choices.ts';
export { describableLabels, meaningsFlag } from '../../src-enclave/protocol/dp/descriptions.ts';
export {
  acceptsDescriptions,
  costSentence,
  sizeSentence,
  type NoisyRun,
} from '../../src-enclave/protocol/dp/noise-costs.ts';
export {
  attackAccuracyPercent,
  reportedLoss,
  fallbackDelta,
  type PrivacyAccount,
} from '../../src-enclave/protocol/dp/dp-plan.ts';
export * from '../../src-enclave/protocol/results/run-events.ts';
export * from '../../src-enclave/protocol/results/run-finding.ts';
export * from '../../src-enclave/protocol/results/run-record.ts';
export * from '../../src-enclave/protocol/results/run-links.ts';
export * from '../../src-enclave/protocol/study/study-record.ts';
export type {
  OfficeHospital,
  OfficeRefusal,
  OfficeRound,
  OfficeView,
} from '../../src-enclave/protocol/study/office.ts';
export type { OfficeRecord, OfficeAction } from '../../src-enclave/protocol/study/office-record.ts';
export {
  allSheets,
  encodingOptions,
  encodings,
  type SourceKind,
} from '../../src-enclave/protocol/datasets/source-kinds.ts';
export { suggestedModels } from '../../src-enclave/protocol/results/suggested-models.ts';
export type { ExportChoice } from '../../src-enclave/protocol/results/export-formats.ts';
export { minTermPeople } from '../../src-enclave/protocol/wire/linear-sums.ts';
export type { StudyRecipe, StudyTerms } from '../../src-enclave/protocol/study/study.ts';
export {
  allowsProbing,
  isUnattested,
  lacksEvidence,
  unattestedCautions,
} from '../../src-enclave/protocol/study/unattested.ts';
export { assumedSize, maxExpected } from '../../src-enclave/protocol/study/expected-size.ts';
export { costRows, costWarnings, roughly, type CostRequest } from '../../src-enclave/protocol/study/study-cost.ts';
export * from '../../src-enclave/protocol/study/study-form.ts';
export { choicesOfHospital, choicesOfRun, secureAggregation } from '../../src-enclave/protocol/combinations/choices.ts';
export { reasonText, refusalsOf, whyRefused } from '../../src-enclave/protocol/combinations/refusals.ts';
export type { Choices } from '../../src-enclave/protocol/combinations/settings.ts';
export { confirmationCode } from '../../src-enclave/protocol/study/key-code.ts';
export { issuedKeysCaution, membersSentences } from '../../src-enclave/protocol/study/members.ts';
export * from '../../src-enclave/protocol/study/training-hours.ts';
export { padUseOf, type PadUse } from '../../src-enclave/protocol/study/pad-use.ts';
export { likeSentence, type LikeTopic } from '../../src-enclave/protocol/study/like-topics.ts';
export { isReadWhole, linearForm } from '../../src-enclave/protocol/options/reading.ts';
export type { ServerProof } from '../../src-enclave/protocol/study/hospital-events.ts';
export { adapterSentence, optionClauses, trainsEmbeddings } from '../../src-enclave/protocol/options/recorded.ts';
export { formRanges } from '../../src-enclave/protocol/options/table.ts';
export { describeServerView } from '../../src-enclave/protocol/study/server-view.ts';
export { labelMeanings, noisyStudy, termRows, type TermRow } from '../../src-enclave/protocol/study/term-rows.ts';
export { aggregationClauses } from '../../src-enclave/protocol/wire/aggregation-clauses.ts';
export { unconfirmedOf } from '../../src-enclave/protocol/datasets/records.ts';
export { spanParts, type Span } from '../../src-enclave/protocol/tasks/spans/offsets.ts';
export {
  catalogues,
  clauses,
  inWords,
  sentence,
  wordsFor,
  type Sentence,
} from '../../src-enclave/protocol/words/sentence.ts';
export {
  countAwaited,
  isCalledOff,
  mainCount,
  pendingCount,
  resultsFirst,
  type CountView,
} from '../../src-enclave/protocol/study/counts.ts';
export { limitParagraphs } from '../../src-enclave/protocol/study/schedule-sentences.ts';
export { describeCount, sayCountStatus } from '../../src-enclave/protocol/words/count-words.ts';
export { neededFor, needsAllHospitals } from '../../src-enclave/protocol/study/contributors.ts';
export { countsAlone } from '../../src-enclave/protocol/study/count-terms.ts';
export { latenessPhrase, ownLatenessSentence } from '../../src-enclave/protocol/study/lateness.ts';
export { shortageSentences, type Shortage } from '../../src-enclave/protocol/study/shortage.ts';
export { countsOutsideOwnEpsilon, hospitalWarnings } from '../../src-enclave/protocol/study/sum-cautions.ts';
