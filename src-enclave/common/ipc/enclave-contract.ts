// The calls that the main process makes to the client enclave, and the notifications that the enclave sends back. The main process passes
// user-chosen paths as `path` (to read) or `folder` (to save in), and host/file-broker.ts relies on these two field names. The enclave never
// returns a path.

import { z } from 'zod';
import { fileQuestionSchema } from '../schemas/datasets/file-questions.ts';
import { loggedDisclosureSchema } from '../schemas/study/disclosures.ts';
import {
  checkLineSchema,
  confinementSchema,
  datasetSchema,
  jobSchema,
  modelNameSchema,
  modelSummarySchema,
  padBookSchema,
  padIdSchema,
  savedSchema,
  shieldingCostSchema,
} from './app-records.ts';
import { auditIdSchema } from '../schemas/datasets/audit-event.ts';
import { invoke, notify } from './contract.ts';
import { formReviewCalls } from './form-review-calls.ts';
import { chatCalls, tuningCalls } from './generation-calls.ts';
import { costCall, ownWeightsSchema } from '../schemas/study/study-cost.ts';
import { sealedBytesSchema, timedEventSchema } from '../schemas/study/hospital-events.ts';
import {
  auditCalls,
  backupRequestSchema,
  datasetCalls,
  importCalls,
  labellingCalls,
  recordCalls,
  vaultCalls,
  withdrawalCalls,
} from './data-calls.ts';
import { backupContentsSchema } from '../schemas/datasets/backup-contents.ts';
import { enclaveLabelCalls } from './label-calls.ts';
import { enclavePaperCalls } from './paper-calls.ts';
import { importIdSchema, importViewSchema } from '../schemas/datasets/import-view.ts';
import { textLengthsSchema } from '../schemas/datasets/text-lengths.ts';
import {
  fileToCheckSchema,
  labelledTestRunSchema,
  startTestRunSchema,
  testRunReadingSchema,
  testRunTextsSchema,
  testRunViewSchema,
} from '../schemas/results/test-run.ts';
import { checkedReadingSchema } from '../schemas/datasets/plausibility.ts';
import { certificateIdSchema } from '../schemas/datasets/records.ts';
import { resultLanguages } from '../i18n/result-numbers.ts';
import { runIdSchema } from '../schemas/results/run-record.ts';
import {
  fileColumnsSchema,
  predictedSchema,
  predictionProgressSchema,
  predictionRequestSchema,
  restRequestSchema,
} from '../schemas/results/predictions.ts';
import {
  columnChoiceSchema,
  columnLabelsSchema,
  labelMapSchema,
  studyAcceleratorSchema,
  studyDatasetSchema,
  studyIdSchema,
  studyRecordSchema,
} from '../schemas/study/study-record.ts';
import { trainingHoursSchema } from '../schemas/study/training-hours.ts';
import { membersAnswerSchema } from '../schemas/study/members.ts';
import {
  pageRequestSchema,
  reportRequestSchema,
  triedModelSchema,
  tryingCalls,
} from '../schemas/results/tried-models.ts';
import { epsilonSchema, privacySpendSchema } from '../schemas/dp/dp-plan.ts';
import { exportedAs } from '../schemas/results/export-formats.ts';
import { comparisonCalls } from './comparison-calls.ts';
import { enclaveConsortiumCalls } from './consortium-calls.ts';
import { runCalls } from './run-calls.ts';
import { loadedListSchema } from '../schemas/datasets/data-view.ts';
import { memberQuestionSchema } from '../schemas/study/known-members.ts';
import { exactSumSchema, sumConflictSchema } from '../schemas/study/exact-sums.ts';

const id = z.object({ id: runIdSchema });
const study = z.object({ id: studyIdSchema });
const path = z.string().min(1).max(4096);
const file = z.object({ path });

const acceleratorRequestSchema = z.object({
  request: z.int(),
  count: z.int().min(1).max(2),
  threads: z.int().positive(),
});
export type AcceleratorRequest = z.infer<typeof acceleratorRequestSchema>;

export const enclaveContract = {
  process: {
    /** Resolves once the enclave is ready to take calls. */
    hello: invoke(z.void(), z.object({ version: z.string(), processId: z.int() })),
    confinement: invoke(z.void(), confinementSchema),
    checkup: invoke(z.void(), z.array(checkLineSchema)),
    /** Journals and stops all work in progress. Resolves once the process can be ended without losing anything. */
    prepareToEnd: invoke(z.void(), z.void()),
  },
  comparisons: comparisonCalls,
  runs: {
    ...runCalls,
    remove: invoke(id, z.void()),
    /** Exports the adapter to a new subfolder of the user's chosen `folder`, then loads it back and evaluates it again. */
    exportAdapter: invoke(z.object({ id: runIdSchema, folder: path, ...exportedAs }), savedSchema),
    /** Returns the report as HTML, for printing. */
    report: invoke(id.extend(reportRequestSchema.shape), z.object({ html: z.string() })),
    /** Returns the summary page for colleagues and the ethics board, as HTML. */
    page: invoke(id.extend(pageRequestSchema.shape), z.object({ html: z.string() })),
  },
  models: {
    list: invoke(z.void(), z.array(modelSummarySchema)),
    /** Adds a model folder or GGUF file. `isOwned` means that the files were created for this call and may be moved instead of copied. */
    add: invoke(
      z.object({
        jobId: z.string(),
        path,
        title: z.string(),
        name: modelNameSchema.nullable(),
        isOwned: z.boolean(),
        hub: z.object({ hub: z.string(), repo: z.string(), revision: z.string() }).nullable(),
      }),
      z.object({ name: z.string() }),
    ),
    cancelAdd: invoke(z.object({ jobId: z.string() }), z.void()),
    /** Checks a model before its weights are present, and fails if its configuration or tokenizer cannot be used. */
    expectUsable: invoke(file, z.void()),
    remove: invoke(z.object({ name: z.string() }), z.void()),
    ...chatCalls,
    ...tryingCalls,
    ...formReviewCalls,
    fileColumns: invoke(triedModelSchema.extend({ path, reading: testRunReadingSchema }), fileColumnsSchema),
    /** Writes a table of predictions into `folder`, or resumes a table that the same call left unfinished there. It may return a question about the file instead. */
    predict: invoke(
      triedModelSchema.extend({ path, folder: path, request: predictionRequestSchema }),
      predictedSchema.or(z.object({ question: fileQuestionSchema })),
    ),
    predictRest: invoke(restRequestSchema, z.void()),
    predicting: notify(predictionProgressSchema),
    job: notify(jobSchema),
  },
  /** The calls for agreeing to studies, managing them and exporting their results. Participation runs in a separate process per study. */
  studies: {
    list: invoke(z.void(), z.object({ studies: z.array(studyRecordSchema), damaged: z.array(z.string()) })),
    open: invoke(file, studyRecordSchema),
    cost: costCall,
    columns: invoke(file, z.array(z.string())),
    /** Returns the values in the file's label column, for matching with the study's labels. */
    labels: invoke(study.extend({ path, columns: columnChoiceSchema }), columnLabelsSchema),
    agree: invoke(
      z.object({
        id: studyIdSchema,
        termsHash: z.string(),
        data: z
          .union([studyDatasetSchema, z.strictObject({ path, isOwned: z.boolean(), columns: columnChoiceSchema })])
          .nullable(),
        labelMap: labelMapSchema.optional(),
        weights: ownWeightsSchema,
        padBook: z.string().nullable(),
        epsilon: epsilonSchema.optional(),
        showsOwn: z.literal(true).optional(),
        confirmsReading: z.boolean().optional(),
      }),
      studyRecordSchema,
    ),
    /** Approves the software that the user was shown, identified by its `digest`. */
    approveSoftware: invoke(study.extend({ digest: z.string() }), z.void()),
    confirmMembers: invoke(study.extend({ code: membersAnswerSchema }), z.void()),
    confirmLabels: invoke(study, z.void()),
    setHours: invoke(study.extend({ hours: trainingHoursSchema.nullable() }), studyRecordSchema),
    setPadBook: invoke(z.object({ id: studyIdSchema, padBook: z.string() }), studyRecordSchema),
    setPaused: invoke(z.object({ id: studyIdSchema, isPaused: z.boolean() }), studyRecordSchema),
    /**
     * Sets the accelerator for the frozen layers from the next start of the study's process. If null, that process computes them itself.
     */
    setAccelerator: invoke(study.extend({ accelerator: studyAcceleratorSchema.nullable() }), studyRecordSchema),
    /** Records in the audit log that a remote accelerator is about to be used, or that an accelerator returned a wrong result. */
    noteAccelerator: invoke(study.extend({ isWrong: z.boolean() }), z.void()),
    /** Returns the grant for reading the registered dataset, encrypted to the public key that the study's process generated. */
    openData: invoke(
      study.extend({ publicKey: z.string(), isCompared: z.boolean() }),
      z.object({ sealed: z.string() }),
    ),
    /** Returns the grant of the key that seals the study's folder, encrypted in the same way. */
    grantKey: invoke(study.extend({ publicKey: z.string() }), z.object({ sealed: z.string() })),
    /** Implements `MemberKeeper` for the study's process. */
    askMember: invoke(study.extend({ question: memberQuestionSchema }), z.string()),
    /** This call and those after it implement `Permit` (host/permitted-hospital.ts) for the study's registered dataset. */
    beginData: invoke(study.extend({ isCompared: z.boolean() }), z.void()),
    askPermit: invoke(
      study.extend({ learning: privacySpendSchema.nullish(), hasNews: z.boolean() }),
      z.enum(['go-on', 'read-again']),
    ),
    recordSum: invoke(study.extend({ sum: exactSumSchema }), sumConflictSchema.nullable()),
    hasStatesAtServer: invoke(study, z.boolean()),
    /** Lets a study that a withdrawal stopped resume without the withdrawn rows, at the user's request. */
    goOnWithout: invoke(study, z.void()),
    closeData: invoke(study.extend({ how: z.enum(['done', 'cancelled', 'failed']) }), z.void()),
    leave: invoke(study, studyRecordSchema),
    remove: invoke(study, z.void()),
    /** Returns the study's events so far, without the per-step events. */
    events: invoke(study, z.array(timedEventSchema)),
    page: invoke(study.extend(pageRequestSchema.shape), z.object({ html: z.string() })),
    exportAdapter: invoke(z.object({ id: studyIdSchema, folder: path, ...exportedAs }), savedSchema),
    saveEvidence: invoke(z.object({ id: studyIdSchema, folder: path }), savedSchema),
  },
  consortia: enclaveConsortiumCalls,
  data: {
    list: invoke(z.void(), z.array(datasetSchema)),
  },
  vault: {
    ...vaultCalls,
    backUp: invoke(
      backupRequestSchema.extend({ folder: path }),
      z.object({ saved: savedSchema, contents: backupContentsSchema }),
    ),
    verifyBackup: invoke(z.object({ path }), z.void()),
    /** Restores a backup, and sets any stored data aside. The restored vault is locked. */
    restore: invoke(backupRequestSchema.extend({ path }), backupContentsSchema),
    /** Writes a recovery sheet with a new code that unlocks the vault. The previous code stops working. */
    saveRecoverySheet: invoke(z.object({ folder: path, language: z.enum(resultLanguages) }), savedSchema),
  },
  datasets: datasetCalls,
  records: recordCalls,
  withdrawals: {
    ...withdrawalCalls,
    /** Reads a file of patient IDs into the isolated process's memory, where it replaces the previous one. */
    loadList: invoke(z.object({ path }), loadedListSchema),
    /** Writes the signed certificate into `folder` under a new file name. */
    save: invoke(z.object({ id: certificateIdSchema, folder: path }), savedSchema),
  },
  audit: {
    ...auditCalls,
    /** Records in the audit log what a study's process has sent since it started. */
    countEgress: invoke(
      z.object({
        study: z.string().max(200),
        process: z.int().nonnegative(),
        enclave: sealedBytesSchema,
        relay: sealedBytesSchema,
        disclosures: z.array(loggedDisclosureSchema).readonly().optional(),
        received: z.int().nonnegative(),
      }),
      z.void(),
    ),
    /** Logs a change to one of the main process's settings before it is applied. The values must be public names, never secrets. */
    settingChanged: invoke(
      z.strictObject({ setting: auditIdSchema, before: auditIdSchema, after: auditIdSchema }),
      z.void(),
    ),
    export: invoke(z.object({ folder: path, isFhir: z.boolean() }), savedSchema),
  },
  imports: {
    ...importCalls,
    /** Inspects a file or folder and starts an import. `isOwned` means that it was created for this call, and it is then moved. */
    begin: invoke(z.object({ path, isOwned: z.boolean() }), importViewSchema),
    /** Joins a table of labels from elsewhere to the import's folder of documents. */
    joinTable: invoke(z.object({ id: importIdSchema, path, isOwned: z.boolean() }), importViewSchema),
  },
  labelling: labellingCalls,
  labels: enclaveLabelCalls,
  papers: enclavePaperCalls,
  /** Test runs on the user's own file, which need no governance records. See results/test-run.ts. */
  trials: {
    ...tuningCalls,
    /** Returns three rows of a file, with the suggested text and label columns. */
    look: invoke(z.object({ path, reading: testRunReadingSchema }), testRunViewSchema),
    /** Measures the token lengths of the file's texts for the built-in model. */
    lengths: invoke(testRunTextsSchema.extend({ path }), textLengthsSchema),
    /** Runs the plausibility check on the first rows of a file, and returns their labels as they are understood. */
    check: invoke(fileToCheckSchema.extend({ path }), checkedReadingSchema),
    /** Starts a test run. `isOwned` means that the file was created for this call; it is then moved, and deleted with the test run. */
    start: invoke(startTestRunSchema.extend({ path, isOwned: z.boolean() }), id),
    onLabels: invoke(labelledTestRunSchema, id),
    /** Starts an import of a test run's file, prefilled with the test run's choices. @throws Failure vault-locked. */
    import: invoke(id, importViewSchema),
  },
  shielding: {
    cost: invoke(z.void(), shieldingCostSchema.nullable()),
    measure: invoke(z.void(), shieldingCostSchema),
    /**
     * Asks the main process to start accelerators, because the enclave starts no processes. The main process replies through `started` with
     * their addresses, or with the reason why there are none.
     */
    wanted: notify(acceleratorRequestSchema),
    unwanted: notify(acceleratorRequestSchema.pick({ request: true })),
    started: invoke(
      z.object({ request: z.int(), addresses: z.array(path).max(2), problem: z.string().max(4000).nullable() }),
      z.void(),
    ),
  },
  pads: {
    list: invoke(z.void(), z.array(padBookSchema)),
    /** Registers the pad book in a folder that the user chose. The folder is not moved. */
    add: invoke(file, padIdSchema),
    /** Creates the folder whose books are listed without being added, and returns its path. */
    shelf: invoke(z.void(), z.string()),
    forget: invoke(padIdSchema, z.void()),
  },
} as const;
export type EnclaveContract = typeof enclaveContract;
