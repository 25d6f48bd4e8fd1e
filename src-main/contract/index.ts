// The only door of the renderer: the contract, its machinery, and the records that cross it.

export * from './app-contract.ts';
export * from './error-codes.ts';
export { chosenFileSchema, type ChosenFile } from './files.ts';
export * from './menu.ts';
export type { PredictionState } from './predictions.ts';
export * from './settings.ts';
export * from './updates.ts';
export * from '../../src-enclave/protocol/app-records.ts';
export { auditRoles, type AuditRole } from '../../src-enclave/protocol/audit-event.ts';
export * from '../../src-enclave/protocol/contract.ts';
export * from '../../src-enclave/protocol/data-view.ts';
export * from '../../src-enclave/protocol/dataset.ts';
export * from '../../src-enclave/protocol/duo.ts';
export * from '../../src-enclave/protocol/import-facts.ts';
export type { ImportForms, PermissionForm } from '../../src-enclave/protocol/import-forms.ts';
export * from '../../src-enclave/protocol/import-steps.ts';
export * from '../../src-enclave/protocol/import-view.ts';
export { LabelSpelling } from '../../src-enclave/protocol/label-spelling.ts';
export * from '../../src-enclave/protocol/samples.ts';
export * from '../../src-enclave/protocol/text-lengths.ts';
export * from '../../src-enclave/protocol/text-sample.ts';
export * from '../../src-enclave/protocol/trial.ts';
export * from '../../src-enclave/protocol/tried-models.ts';
export { sayPredicted } from '../../src-enclave/protocol/prediction-words.ts';
export { tableFormats, type FileColumns, type TableFormat } from '../../src-enclave/protocol/predictions.ts';
export * from '../../src-enclave/protocol/records.ts';
export { sayRefusal } from '../../src-enclave/protocol/refusal-words.ts';
export {
  simulationChoiceSchema,
  trainingChoiceSchema,
  trialRun,
  type RunAhead,
  type ChosenRun,
  type SimulationChoice,
} from '../../src-enclave/protocol/enclave-contract.ts';
export * from '../../src-enclave/protocol/case-figures.ts';
export * from '../../src-enclave/protocol/case-words.ts';
export type { CaseFigures, Measure } from '../../src-enclave/protocol/metrics.ts';
export * from '../../src-enclave/protocol/certainty.ts';
export { pointToFind, usualToFind } from '../../src-enclave/protocol/decision.ts';
export { isSecure } from '../../src-enclave/protocol/combining.ts';
export * from '../../src-enclave/protocol/finding-words.ts';
export * from '../../src-enclave/protocol/hospital-names.ts';
export * from '../../src-enclave/protocol/mistake-words.ts';
export { noteInWords, type DataNote } from '../../src-enclave/protocol/note-words.ts';
export { createFormat, formatIn, type Format } from '../../src-enclave/protocol/number-format.ts';
export { usualGuesses } from '../../src-enclave/protocol/gaussian-noise.ts';
export { noiseCostOf } from '../../src-enclave/protocol/noise-costs.ts';
export {
  rightOfHundred,
  toldLoss,
  usualDelta,
  type PrivacyAccount,
} from '../../src-enclave/protocol/personal-privacy.ts';
export * from '../../src-enclave/protocol/run-events.ts';
export * from '../../src-enclave/protocol/run-finding.ts';
export * from '../../src-enclave/protocol/run-record.ts';
export * from '../../src-enclave/protocol/study-record.ts';
export type { OfficeHospital, OfficeRefusal, OfficeRound, OfficeView } from '../../src-enclave/protocol/office.ts';
export type { OfficeRecord, OfficeWish } from '../../src-enclave/protocol/office-record.ts';
export { allSheets, encodingOptions, encodings, sourceKindNames } from '../../src-enclave/protocol/source-kinds.ts';
export { suggestedModels } from '../../src-enclave/protocol/suggested-models.ts';
export { trainsWords, type Recipe } from '../../src-enclave/protocol/study.ts';
export { isReadWhole } from '../../src-enclave/protocol/reading.ts';
export type { ServerProof } from '../../src-enclave/protocol/hospital-events.ts';
