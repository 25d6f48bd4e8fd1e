// What both the app and the main process may ask of a hospital's stored data. The two contracts hold these calls as they are
// and add their own where a file is named: a path between main and enclave, a ticket between renderer and main.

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
  withdrawnSchema,
} from '../datasets/data-view.ts';
import { columnUseSchema, datasetIdSchema, datasetNameSchema } from '../datasets/dataset.ts';
import { importFormsSchema } from '../datasets/import-forms.ts';
import { importAnswersSchema } from '../datasets/import-steps.ts';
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
} from '../datasets/import-view.ts';
import { labelAnswerSchema, labellingProgressSchema, labellingViewSchema } from '../datasets/labelling.ts';
import { privacyAccountSchema } from '../dp/dp-plan.ts';
import { recordIdSchema, recordSchema, signedCertificateSchema } from '../datasets/records.ts';
import { textLengthsSchema } from '../datasets/text-lengths.ts';

const anImport = z.object({ id: importIdSchema });
const dataset = z.object({ dataset: datasetIdSchema });

export const vaultCalls = {
  status: invoke(z.void(), vaultStateSchema),
  /** Opens it, or makes it where there is none. Null: the key of the operating system's keystore. */
  unlock: invoke(z.strictObject({ passphrase: z.string().max(1024).nullable() }), vaultStateSchema),
  /** `current`: null where the keystore has kept the key. The old passphrase opens nothing any more, but older backups. */
  changePassphrase: invoke(
    z.strictObject({ current: z.string().max(1024).nullable(), next: z.string().max(1024) }),
    vaultStateSchema,
  ),
  changed: notify(vaultStateSchema),
} as const;

export const datasetCalls = {
  /** None where the stored data is locked or absent. */
  list: invoke(z.void(), z.array(datasetEntrySchema)),
  verify: invoke(dataset, datasetEntrySchema),
  /** What trainings with noise have told of its people, and the most that they may. */
  privacy: invoke(dataset, privacyAccountSchema),
  /** Sets the most; it holds from the next round of any run on. */
  limitPrivacy: invoke(dataset.extend({ epsilon: z.number().min(0.01).max(1000) }), privacyAccountSchema),
  /** How long its texts are for a model, measured on some of them. Null: the sample that comes with Cloister. */
  lengths: invoke(
    z.strictObject({ dataset: datasetNameSchema.nullable(), model: z.string().min(1).max(200) }),
    textLengthsSchema,
  ),
  /** Datasets, records or withdrawals are not what they were: read them again. */
  changed: notify(z.object({ atMs: z.number() })),
} as const;

export const importCalls = {
  /** Those under way, oldest first. */
  list: invoke(z.void(), z.array(importViewSchema)),
  /** Keeps the answers and does the work that they allow; `changed` tells how it goes. */
  answer: invoke(z.strictObject({ id: importIdSchema, answers: importAnswersSchema }), importViewSchema),
  /** What was filled in last, answered or not; null: nothing yet. */
  forms: invoke(anImport, importFormsSchema.nullable()),
  /** Keeps what is filled in, at each key press. It answers nothing and ends no work. */
  keepForms: invoke(z.strictObject({ id: importIdSchema, forms: importFormsSchema }), z.void()),
  stop: invoke(anImport, importViewSchema),
  /**
   * Three rows for a steward who asked for them, identifiers masked; written to the audit log without content. `columns`: as
   * these uses would have them, before the source is read.
   */
  preview: invoke(
    z.strictObject({ id: importIdSchema, columns: z.record(z.string().max(300), columnUseSchema).nullable() }),
    previewRowsSchema,
  ),
  /** The first rows as they are read now, to see whether the letters and columns are right; written to the audit log as a count. */
  firstRows: invoke(anImport, firstRowsSchema),
  /**
   * Findings for a steward who decides them one by one: `answer` keeps what is decided under `identifiers.findings`, by id.
   * Words of rows pass here: they are shown, written to the audit log as a count, and kept nowhere.
   */
  findings: invoke(z.strictObject({ id: importIdSchema, ...findingsRequestSchema.shape }), findingsPageSchema),
  /** Masked texts of a random sample: `answer` keeps under `identifiers.sample` how many were read and what was left. Logged. */
  sample: invoke(z.strictObject({ id: importIdSchema, ...sampleRequestSchema.shape }), samplePageSchema),
  /**
   * Trains a few steps on the rows that were read, so that `facts.training` and `trainingCostOf` can tell what a round takes
   * here. `changed` tells when it is known; an answer given meanwhile ends it.
   */
  estimate: invoke(anImport, importViewSchema),
  /** Writes and registers the dataset; `changed` tells when it is signed. */
  sign: invoke(anImport, importViewSchema),
  cancel: invoke(anImport, z.void()),
  /** How much the identifiers check masks of what is marked in public sets. */
  recall: invoke(z.void(), recallSchema),
  /** Models of this computer that label words: each can be `identifiers.model`. */
  detectors: invoke(z.void(), z.array(z.string())),
  changed: notify(importViewSchema),
  removed: notify(anImport),
} as const;

/** Masked texts pass here, one at a time: they are shown, written to the audit log as a count, and kept nowhere. */
export const labellingCalls = {
  show: invoke(dataset, labellingViewSchema),
  /** Answers once it is on disk. */
  answer: invoke(dataset.extend(labelAnswerSchema.shape), labellingViewSchema),
  undo: invoke(dataset, labellingViewSchema),
  /** The version that has all labels so far; a new one where they changed. */
  keep: invoke(dataset, z.object({ version: z.int().positive() })),
  /** Lets the model go. */
  close: invoke(z.void(), z.void()),
  /** The model has caught up. */
  progress: notify(labellingProgressSchema.extend(dataset.shape)),
} as const;

const record = z.object({ id: recordIdSchema });

/** Studies, approvals, agreements, consents. `datasets.changed` tells of new ones. */
export const recordCalls = {
  list: invoke(z.void(), z.array(recordSchema)),
  /** Logged, then kept as it is: a record is never changed. */
  add: invoke(z.strictObject({ record: recordSchema }), recordSchema),
  signConsent: invoke(z.strictObject({ id: recordIdSchema, name: z.string().trim().min(1).max(300) }), recordSchema),
  withdrawConsent: invoke(record, recordSchema),
} as const;

export const withdrawalCalls = {
  /** Certificates of what was taken out, oldest first. */
  list: invoke(z.void(), z.array(signedCertificateSchema)),
  /** What it would do; changes nothing. */
  consider: invoke(withdrawalRequestSchema, withdrawalEffectSchema),
  /** Cannot be taken back. */
  withdraw: invoke(
    z.strictObject({ request: withdrawalRequestSchema, hospital: z.string().trim().min(1).max(300) }),
    withdrawnSchema,
  ),
} as const;

/** The audit log of this computer. It can be read while the stored data is locked. */
export const auditCalls = {
  /** The newest ones before an index, oldest first. */
  entries: invoke(
    z.strictObject({ before: z.int().positive().nullable(), most: z.int().min(1).max(1000) }),
    z.array(auditEntrySchema),
  ),
  egress: invoke(z.void(), z.array(studyEgressSchema)),
  /** Checks every line, link and signature. */
  verify: invoke(z.void(), auditVerdictSchema),
} as const;
