// The calls on a hospital's stored data that the app contract and the enclave contract share. Each contract adds its own calls that name a
// file: by path between the main process and the enclave, and by an opaque handle (`ticket`) between the renderer and the main process.

import { z } from 'zod';
import { invoke, notify } from './contract.ts';
import {
  auditEntrySchema,
  auditVerdictSchema,
  studyEgressSchema,
  datasetEntrySchema,
  vaultStateSchema,
  withdrawalEffectSchema,
  withdrawalRequestSchema,
  withdrawalResultSchema,
} from '../schemas/datasets/data-view.ts';
import { columnUseSchema, datasetIdSchema, datasetNameSchema } from '../schemas/datasets/dataset.ts';
import { importFormsSchema } from '../schemas/datasets/import-forms.ts';
import { importAnswersSchema } from '../schemas/datasets/import-steps.ts';
import {
  findingsPageSchema,
  findingsRequestSchema,
  importIdSchema,
  importViewSchema,
  firstRowsSchema,
  previewRowsSchema,
  recallSchema,
  samplePageSchema,
  sampleRequestSchema,
} from '../schemas/datasets/import-view.ts';
import {
  descriptionSchema,
  labelAnswerSchema,
  labellingProgressSchema,
  labellingViewSchema,
  rankedPageSchema,
} from '../schemas/datasets/labelling.ts';
import { privacyAccountSchema } from '../schemas/dp/dp-plan.ts';
import {
  recordIdSchema,
  recordSchema,
  missingWithdrawalSchema,
  signedCertificateSchema,
} from '../schemas/datasets/records.ts';
import { textLengthsSchema } from '../schemas/datasets/text-lengths.ts';
import { signOffCalls } from './sign-off-calls.ts';
import { sampleNames } from '../schemas/datasets/samples.ts';
import { doubtSchema, patientLookupSchema } from '../schemas/datasets/patient-consent.ts';

const anImport = z.object({ id: importIdSchema });
const dataset = z.object({ dataset: datasetIdSchema });

export const backupRequestSchema = z.object({ passphrase: z.string().max(1024) });

export const vaultCalls = {
  status: invoke(z.void(), vaultStateSchema),
  /** Unlocks the vault, or creates it if there is none. A null passphrase selects the key in the operating system's keystore. */
  unlock: invoke(z.strictObject({ passphrase: z.string().max(1024).nullable() }), vaultStateSchema),
  /** Changes the passphrase and replaces the data key. `current` is null if the keystore held the key. */
  changePassphrase: invoke(
    z.strictObject({ current: z.string().max(1024).nullable(), next: z.string().max(1024) }),
    vaultStateSchema,
  ),
  /** Renames the vault's folder, so that a user who cannot unlock it can start again. */
  setAside: invoke(z.void(), z.void()),
  changed: notify(vaultStateSchema),
} as const;

export const datasetCalls = {
  /** Lists the datasets. The list is empty if the vault is locked or does not exist. */
  list: invoke(z.void(), z.array(datasetEntrySchema)),
  verify: invoke(dataset, datasetEntrySchema),
  /** Counts the rows that need a review. It shows no row, so it is not logged. */
  toReview: invoke(dataset, z.int().nonnegative()),
  /** Returns the dataset's privacy budget and how much of it runs with differential privacy have spent. */
  privacy: invoke(dataset, privacyAccountSchema),
  /** Sets the dataset's privacy budget (the maximum ε). It applies to every run from its next round. */
  limitPrivacy: invoke(dataset.extend({ epsilon: z.number().min(0.01).max(1000) }), privacyAccountSchema),
  /** Measures the token lengths of some of the dataset's texts for a model. A null dataset selects the built-in sample. */
  lengths: invoke(
    z.strictObject({
      dataset: datasetNameSchema.nullable(),
      model: z.string().min(1).max(200),
      sample: z.enum(sampleNames).optional(),
    }),
    textLengthsSchema,
  ),
  /** Signals that datasets, records or withdrawals have changed and should be fetched again. */
  changed: notify(z.object({ atMs: z.number() })),
} as const;

export const importCalls = {
  /** Lists the imports in progress, oldest first. */
  list: invoke(z.void(), z.array(importViewSchema)),
  /** Saves the wizard's answers and starts the work that they allow. `changed` reports the progress. */
  answer: invoke(z.strictObject({ id: importIdSchema, answers: importAnswersSchema }), importViewSchema),
  /** Returns the latest form contents, whether submitted or not. Null if nothing has been entered yet. */
  forms: invoke(anImport, importFormsSchema.nullable()),
  /** Saves the form contents on every key press. It does not submit them or interrupt any work. */
  keepForms: invoke(z.strictObject({ id: importIdSchema, forms: importFormsSchema }), z.void()),
  stop: invoke(anImport, importViewSchema),
  /**
   * Returns three rows with identifiers redacted, at a steward's request. The audit log records the access without the content. `columns`
   * previews a column mapping before the source has been read.
   */
  preview: invoke(
    z.strictObject({ id: importIdSchema, columns: z.record(z.string().max(300), columnUseSchema).nullable() }),
    previewRowsSchema,
  ),
  /** Returns the first rows as currently parsed, so that the user can check the encoding and columns. The audit log records a count. */
  firstRows: invoke(anImport, firstRowsSchema),
  /**
   * Returns identifier findings for a steward to decide one by one. `answer` saves the decisions by id under `identifiers.findings`. The
   * result contains record text, which is displayed but never stored; the audit log records only a count.
   */
  findings: invoke(z.strictObject({ id: importIdSchema, ...findingsRequestSchema.shape }), findingsPageSchema),
  /**
   * Returns redacted texts from a random sample, and logs the access. `answer` saves under `identifiers.sample` how many texts were read
   * and which identifiers were missed.
   */
  sample: invoke(z.strictObject({ id: importIdSchema, ...sampleRequestSchema.shape }), samplePageSchema),
  /**
   * Trains for a few steps on the imported rows, so that `facts.training` and `trainingCostOf` can estimate the cost of a round on this
   * computer. `changed` reports the result. Submitting an answer in the meantime cancels the estimate.
   */
  estimate: invoke(anImport, importViewSchema),
  /** Writes and registers the dataset. `changed` reports when it has been signed. */
  sign: invoke(anImport, importViewSchema),
  cancel: invoke(anImport, z.void()),
  ...signOffCalls,
  /** Returns the recall of the identifiers check on public annotated datasets. */
  recall: invoke(z.void(), recallSchema),
  /** Lists the token classification models on this computer. Each can be used as `identifiers.model`. */
  detectors: invoke(z.void(), z.array(z.string())),
  changed: notify(importViewSchema),
  removed: notify(anImport),
} as const;

/** The calls for labelling. They return one redacted text and a few passages, which are not stored; the audit log records a count. */
export const labellingCalls = {
  show: invoke(dataset, labellingViewSchema),
  /** Saves the labels of a row, and resolves once they are on disk. */
  answer: invoke(dataset.extend(labelAnswerSchema.shape), labellingViewSchema),
  undo: invoke(dataset, labellingViewSchema),
  /** Saves the description and ranks the rows by it. An empty description removes it. */
  describe: invoke(dataset.extend({ description: descriptionSchema }), labellingViewSchema),
  /** Shows one of the listed matches next. */
  choose: invoke(dataset.extend({ row: labelAnswerSchema.shape.row }), labellingViewSchema),
  /** Returns a page of the unlabelled training rows, with the best match first. */
  ranked: invoke(dataset.extend({ page: z.int().nonnegative() }), rankedPageSchema),
  /** Returns the dataset version that has all labels so far, creating a new version if the labels have changed. */
  keep: invoke(dataset, z.object({ version: z.int().positive() })),
  /** Ends the labelling session and releases its model. */
  close: invoke(z.void(), z.void()),
  /** Sent when the ranking or the advice has changed. */
  progress: notify(labellingProgressSchema.extend(dataset.shape)),
} as const;

const record = z.object({ id: recordIdSchema });

/** The calls for governance records: studies, approvals, agreements and consents. `datasets.changed` reports new records. */
export const recordCalls = {
  list: invoke(z.void(), z.array(recordSchema)),
  /** Writes an audit log entry and then stores the record as given. An existing record is never overwritten. */
  add: invoke(z.strictObject({ record: recordSchema }), recordSchema),
  signConsent: invoke(z.strictObject({ id: recordIdSchema, name: z.string().trim().min(1).max(300) }), recordSchema),
  withdrawConsent: invoke(record, recordSchema),
} as const;

export const withdrawalCalls = {
  /** Lists the certificates of past withdrawals, oldest first. */
  list: invoke(z.void(), z.array(signedCertificateSchema)),
  /** Returns the logged withdrawals that the stored data lacks. Each blocks its datasets until it is settled. */
  missing: invoke(z.void(), z.array(missingWithdrawalSchema)),
  settle: invoke(z.strictObject({ id: z.string().max(150) }), z.void()),
  /** Returns what a withdrawal would do, without changing anything. */
  consider: invoke(withdrawalRequestSchema, withdrawalEffectSchema),
  /** Returns one patient's decisions and the runs that used their letters. The audit log records the lookup without the ID. */
  lookUp: invoke(z.strictObject({ id: z.string().max(300) }), patientLookupSchema),
  /** Makes the change. It fails unless `confirmed` has every doubt that the change raises at that moment. */
  withdraw: invoke(
    z.strictObject({
      request: withdrawalRequestSchema,
      hospital: z.string().trim().min(1).max(300),
      confirmed: z.array(doubtSchema).optional(),
    }),
    withdrawalResultSchema,
  ),
} as const;

/** The calls for this computer's audit log, which can be read while the vault is locked. */
export const auditCalls = {
  /** Returns up to `most` of the newest entries before an index, oldest first. */
  entries: invoke(
    z.strictObject({ before: z.int().positive().nullable(), most: z.int().min(1).max(1000) }),
    z.array(auditEntrySchema),
  ),
  egress: invoke(z.void(), z.array(studyEgressSchema)),
  /** Verifies every entry, hash link and signature in the log. */
  verify: invoke(z.void(), auditVerdictSchema),
} as const;
