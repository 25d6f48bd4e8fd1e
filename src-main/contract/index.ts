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
export * from '../../src-enclave/common/ipc/app-records.ts';
export { auditRoles, auditScales, type AuditRole } from '../../src-enclave/common/schemas/datasets/audit-event.ts';
export * from '../../src-enclave/common/ipc/contract.ts';
export * from '../../src-enclave/common/schemas/datasets/data-view.ts';
export type { BackupContents } from '../../src-enclave/common/schemas/datasets/backup-contents.ts';
export { contentsMessages } from '../../src-enclave/common/i18n/backup-messages.ts';
export * from '../../src-enclave/common/schemas/datasets/dataset.ts';
export * from '../../src-enclave/common/schemas/datasets/small-cells.ts';
export { dayOf } from '../../src-enclave/common/schemas/datasets/days.ts';
export * from '../../src-enclave/common/schemas/datasets/duo.ts';
export * from '../../src-enclave/common/schemas/datasets/joining.ts';
export * from '../../src-enclave/common/schemas/datasets/signing.ts';
export * from '../../src-enclave/common/schemas/datasets/stated-uses.ts';
export * from '../../src-enclave/common/schemas/datasets/study-columns.ts';
export * from '../../src-enclave/common/options/research-kinds.ts';
export * from '../../src-enclave/common/schemas/datasets/record-ids.ts';
export * from '../../src-enclave/common/schemas/datasets/import-facts.ts';
export type { ImportForms, PermissionForm } from '../../src-enclave/common/schemas/datasets/import-forms.ts';
export * from '../../src-enclave/common/schemas/datasets/import-steps.ts';
export * from '../../src-enclave/common/schemas/datasets/import-view.ts';
export * from '../../src-enclave/common/schemas/datasets/labelling.ts';
export * from '../../src-enclave/common/schemas/datasets/label-review.ts';
export * from '../../src-enclave/common/schemas/datasets/dataset-table.ts';
export * from '../../src-enclave/common/schemas/datasets/questions.ts';
export * from '../../src-enclave/common/schemas/datasets/id-column.ts';
export { redcapIdNote } from '../../src-enclave/common/schemas/datasets/redcap-keys.ts';
export * from '../../src-enclave/common/schemas/datasets/plausibility.ts';
export { LabelSpelling, type SimilarLabel } from '../../src-enclave/common/schemas/datasets/label-spelling.ts';
export * from '../../src-enclave/common/schemas/tasks/multi-label/label-values.ts';
export * from '../../src-enclave/common/schemas/datasets/samples.ts';
export * from '../../src-enclave/common/schemas/datasets/text-lengths.ts';
export * from '../../src-enclave/common/schemas/datasets/text-sample.ts';
export type { FilledForm, FilledValue } from '../../src-enclave/common/schemas/results/filled-form.ts';
export {
  choicesOf,
  maxSchemaCharacters,
  type Form,
  type SchemaFile,
  isWholeNumber,
} from '../../src-enclave/common/schemas/tasks/fields/form.ts';
export type { FormFiller, FormQueue, FormToReview } from '../../src-enclave/common/ipc/form-review-calls.ts';
export { defaultModel, isBuiltInModel, modelForTask } from '../../src-enclave/common/options/built-in-models.ts';
export { isLinearExtractor } from '../../src-enclave/common/schemas/tasks/fields/options.ts';
export { comparable } from '../../src-enclave/common/schemas/tasks/fields/comparable.ts';
export { parseUnit } from '../../src-enclave/common/schemas/tasks/fields/units.ts';
export { entryOf, typedValue } from '../../src-enclave/common/schemas/tasks/fields/typed-value.ts';
export { sayRowNotes } from '../../src-enclave/common/i18n/row-note-messages.ts';
export { formMessages, typeSentence } from '../../src-enclave/common/i18n/form-messages.ts';
export * from '../../src-enclave/common/schemas/results/test-run.ts';
export * from '../../src-enclave/common/ipc/generation-calls.ts';
export * from '../../src-enclave/common/schemas/results/unfit-model.ts';
export {
  classifiesOneText,
  hasFields,
  hasLabelSets,
  hasOffsets,
  hasPair,
  hasTarget,
  responds,
  specOf,
  supports,
  isGenerative,
} from '../../src-enclave/common/schemas/tasks/index.ts';
export * from '../../src-enclave/common/schemas/results/tried-models.ts';
export { saySoftware } from '../../src-enclave/common/i18n/software-messages.ts';
export { sayPredicted } from '../../src-enclave/common/i18n/prediction-messages.ts';
export {
  tableFormats,
  type FileColumns,
  type TableFormat,
} from '../../src-enclave/common/schemas/results/predictions.ts';
export * from '../../src-enclave/common/schemas/datasets/records.ts';
export { labelTable, type LabelTable } from '../../src-enclave/common/i18n/label-messages.ts';
export {
  resultOfHospital,
  resultOfOffice,
  resultOfRun,
} from '../../src-enclave/common/schemas/results/result-model.ts';
export { sayStages, stageMessages } from '../../src-enclave/common/i18n/stage-messages.ts';
export { comparisonWords, roughTime, sayComparisonTime } from '../../src-enclave/common/i18n/comparison-messages.ts';
export type { ComparisonSource, ComparisonView } from '../../src-enclave/common/ipc/comparison-calls.ts';
export { nameInList, namesOnLines } from '../../src-enclave/common/schemas/study/name-lists.ts';
export { defaultMethods } from '../../src-enclave/common/options/compared-methods.ts';
export { modelsTable, sayKept, sayScored } from '../../src-enclave/common/i18n/kept-messages.ts';
export { sayRefusal } from '../../src-enclave/common/i18n/refusal-messages.ts';
export {
  simulationChoiceSchema,
  trainingChoiceSchema,
  testRun,
  usualMethod,
  type RunEstimateRequest,
  type ChosenRun,
  type SimulationChoice,
} from '../../src-enclave/common/ipc/run-calls.ts';
export * from '../../src-enclave/common/schemas/results/case-figures.ts';
export * from '../../src-enclave/common/i18n/case-messages.ts';
export type { CaseFigures, Measure } from '../../src-enclave/common/schemas/results/metrics.ts';
export * from '../../src-enclave/common/schemas/results/confidence-intervals.ts';
export { isSecure } from '../../src-enclave/common/wire/aggregation-rule.ts';
export * from '../../src-enclave/common/i18n/finding-messages.ts';
export * from '../../src-enclave/common/i18n/hospital-names.ts';
export * from '../../src-enclave/common/i18n/mistake-messages.ts';
export { subgroupTable } from '../../src-enclave/common/i18n/unit-messages.ts';
export {
  markedStatements,
  partsOf,
  type CheckedResponse,
  type ShownAnswer,
} from '../../src-enclave/common/schemas/results/generation-metrics.ts';
export { writtenColumns, writtenRows, writtenMessages } from '../../src-enclave/common/i18n/generation-messages.ts';
export { recordOfFailure } from '../../src-enclave/common/base/failure.ts';
export { translatedFailure } from '../../src-enclave/common/i18n/failure-messages.ts';
export type { ArgumentsFor, NamesByCode } from '../../src-enclave/common/i18n/message.ts';
export { renderCode, type Tree } from '../../src-enclave/common/i18n/render.ts';
export { renderWarning } from '../../src-enclave/common/i18n/warning-messages.ts';
export { renderNote, type DataNote } from '../../src-enclave/common/i18n/note-messages.ts';
export { createFormat, formatIn, type Format } from '../../src-enclave/common/i18n/number-format.ts';
export { gaussianAttackAccuracy } from '../../src-enclave/common/schemas/dp/gaussian-noise.ts';
export { costlyChoices } from '../../src-enclave/common/schemas/dp/costly-choices.ts';
export {
  describableLabels,
  descriptionsOf,
  meaningsFlag,
  soughtDescriptions,
  type Descriptions,
} from '../../src-enclave/common/schemas/dp/descriptions.ts';
export {
  acceptsDescriptions,
  costSentence,
  sizeSentence,
  type NoisyRun,
} from '../../src-enclave/common/schemas/dp/noise-costs.ts';
export {
  attackAccuracyPercent,
  reportedLoss,
  fallbackDelta,
  type PrivacyAccount,
} from '../../src-enclave/common/schemas/dp/dp-plan.ts';
export * from '../../src-enclave/common/schemas/results/run-events.ts';
export * from '../../src-enclave/common/schemas/results/run-finding.ts';
export * from '../../src-enclave/common/schemas/results/unusable-model.ts';
export { isReadingRemark } from '../../src-enclave/common/i18n/reading-remarks.ts';
export { verdictMessages } from '../../src-enclave/common/i18n/verdict-messages.ts';
export * from '../../src-enclave/common/schemas/results/run-record.ts';
export * from '../../src-enclave/common/schemas/results/run-links.ts';
export * from '../../src-enclave/common/schemas/study/study-record.ts';
export {
  shownStateOf,
  type OfficeHospital,
  type OfficeRefusal,
  type OfficeRound,
  type OfficeView,
} from '../../src-enclave/common/schemas/study/office.ts';
export type { OfficeRecord, OfficeAction } from '../../src-enclave/common/schemas/study/office-record.ts';
export {
  allSheets,
  encodingOptions,
  encodings,
  type SourceKind,
} from '../../src-enclave/common/schemas/datasets/source-kinds.ts';
export { suggestedModels } from '../../src-enclave/common/schemas/results/suggested-models.ts';
export type { ExportChoice } from '../../src-enclave/common/schemas/results/export-formats.ts';
export {
  decodeTerms,
  signedForm,
  type StudyRecipe,
  type StudyTerms,
} from '../../src-enclave/common/schemas/study/study.ts';
export {
  allowsProbing,
  isUnattested,
  lacksEvidence,
  unattestedCautions,
} from '../../src-enclave/common/schemas/study/unattested.ts';
export { minTargetSensitivity } from '../../src-enclave/common/schemas/results/decision.ts';
export { assumedSize, maxExpected } from '../../src-enclave/common/schemas/study/expected-size.ts';
export {
  costRows,
  costWarnings,
  roughly,
  type CostRequest,
} from '../../src-enclave/common/schemas/study/study-cost.ts';
export * from '../../src-enclave/common/schemas/study/study-form.ts';
export { withFormDefaults } from '../../src-enclave/common/schemas/study/form-defaults.ts';
export { studyDefaults } from '../../src-enclave/common/options/study-defaults.ts';
export { formOfOptions } from '../../src-enclave/common/schemas/study/form-of-options.ts';
export { withHiddenOptions, type HiddenOptions } from '../../src-enclave/common/schemas/study/hidden-options.ts';
export {
  optionsOfRecipe,
  optionsOfTerms,
  uncopiedFiles,
} from '../../src-enclave/common/schemas/study/study-options.ts';
export { changedFields, changedTopics } from '../../src-enclave/common/schemas/study/term-differences.ts';
export { defaultQueriesPerDay, maxQueriesPerDay, modelOwners } from '../../src-enclave/common/options/model-owner.ts';
export {
  choicesOfHospital,
  choicesOfRun,
  secureAggregation,
} from '../../src-enclave/common/options/combinations/choices.ts';
export { reasonText, refusalsOf, whyRefused } from '../../src-enclave/common/options/combinations/refusals.ts';
export type { Choices } from '../../src-enclave/common/options/combinations/settings.ts';
export { confirmationCode } from '../../src-enclave/common/schemas/study/key-code.ts';
export {
  areVerified,
  issuedKeysCaution,
  membersSentences,
  onlyLacksMembers,
} from '../../src-enclave/common/schemas/study/members.ts';
export type { ConsortiumView } from '../../src-enclave/common/schemas/study/known-members.ts';
export type { Consortia, ServerCheck } from './consortium-calls.ts';
export * from '../../src-enclave/common/schemas/study/training-hours.ts';
export { belongsTo, padUseOf, padWantedCode, type PadUse } from '../../src-enclave/common/schemas/study/pad-use.ts';
export { likeSentence, type LikeTopic } from '../../src-enclave/common/schemas/study/like-topics.ts';
export { readingOf, askedLayers, maxQuestionLength } from '../../src-enclave/common/options/reading.ts';
export type { ServerProof } from '../../src-enclave/common/schemas/study/hospital-events.ts';
export { adapterSentence, optionClauses } from '../../src-enclave/common/options/recorded.ts';
export { formRanges } from '../../src-enclave/common/options/table.ts';
export { privacyOf } from '../../src-enclave/common/schemas/study/short-term-risks.ts';
export { shortTerms } from '../../src-enclave/common/schemas/study/short-terms.ts';
export { isChangedRow, termChanges } from '../../src-enclave/common/schemas/study/term-changes.ts';
export { describeServerView } from '../../src-enclave/common/schemas/study/server-view.ts';
export { noisyStudy, termRows, type TermRow } from '../../src-enclave/common/schemas/study/term-rows.ts';
export { aggregationClauses } from '../../src-enclave/common/wire/aggregation-clauses.ts';
export { unconfirmedOf } from '../../src-enclave/common/schemas/datasets/records.ts';
export { spanParts, type Span } from '../../src-enclave/common/schemas/tasks/spans/offsets.ts';
export {
  catalogues,
  clauses,
  renderMessage,
  sentence,
  messageFor,
  type Sentence,
} from '../../src-enclave/common/i18n/sentence.ts';
export {
  countAwaited,
  mainCount,
  pendingCount,
  resultsFirst,
  type CountView,
} from '../../src-enclave/common/schemas/study/counts.ts';
export type * from '../../src-enclave/common/schemas/study/account/account-types.ts';
export * from '../../src-enclave/common/schemas/study/account/study-account.ts';
export * from '../../src-enclave/common/i18n/account-messages.ts';
export { limitParagraphs } from '../../src-enclave/common/schemas/study/schedule-sentences.ts';
export { needsAllHospitals } from '../../src-enclave/common/schemas/study/contributors.ts';
export { describeCount, sayCountStatus, type ResultChart } from '../../src-enclave/common/i18n/count-messages.ts';
export { countsAlone } from '../../src-enclave/common/schemas/study/count-terms.ts';
export { latenessPhrase, ownLatenessSentence } from '../../src-enclave/common/schemas/study/lateness.ts';
export { shortageSentences, type Shortage } from '../../src-enclave/common/schemas/study/shortage.ts';
export { countsOutsideOwnEpsilon, hospitalWarnings } from '../../src-enclave/common/schemas/study/sum-cautions.ts';
export type { AdditionSummary } from '../../src-enclave/common/schemas/datasets/additions.ts';
export { sayAddition } from '../../src-enclave/common/i18n/addition-messages.ts';
export {
  areEpochsOpen,
  hasServerOptimiser,
  modeOf,
  shownRecipe,
  type RunPlan,
} from '../../src-enclave/common/schemas/results/run-plan.ts';
export {
  linearStageOf,
  passesOf,
  roundsOf,
  scheduleOfSplit,
  taskSchema,
} from '../../src-enclave/common/schemas/recipe.ts';
export { defaultVirtualTokens } from '../../src-enclave/common/options/default-hyperparameters.ts';
