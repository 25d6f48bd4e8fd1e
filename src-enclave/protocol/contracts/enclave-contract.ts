// What the main process may ask of the client enclave, and what the enclave tells it. The enclave is the one that serves.
// Main passes file paths that a person chose, as `path` to read and as `folder` to save in (host/file-door.ts goes by these names); the
// enclave never passes one back.

import { z } from 'zod';
import { loggedDisclosureSchema } from '../study/disclosures.ts';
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
import { auditIdSchema } from '../datasets/audit-event.ts';
import { invoke, notify } from './contract.ts';
import { sealedBytesSchema } from '../study/hospital-events.ts';
import {
  auditCalls,
  datasetCalls,
  importCalls,
  labellingCalls,
  recordCalls,
  vaultCalls,
  withdrawalCalls,
} from './data-calls.ts';
import { datasetNameSchema } from '../datasets/dataset.ts';
import { timedEventSchema } from '../study/hospital-events.ts';
import { importViewSchema } from '../datasets/import-view.ts';
import { lengthLimitSchema, textLengthsSchema } from '../datasets/text-lengths.ts';
import {
  labelledTrialSchema,
  startTrialSchema,
  trialHospitals,
  trialReadingSchema,
  trialTextsSchema,
  trialViewSchema,
} from '../results/trial.ts';
import { certificateIdSchema, recordIdSchema } from '../datasets/records.ts';
import { resultLanguages } from '../words/result-numbers.ts';
import { taskSchema } from '../results/run-events.ts';
import {
  runIdSchema,
  runNameSchema,
  runPatchSchema,
  runRecordSchema,
  runSummarySchema,
} from '../results/run-record.ts';
import {
  fileColumnsSchema,
  predictedSchema,
  predictionProgressSchema,
  predictionRequestSchema,
} from '../results/predictions.ts';
import {
  columnChoiceSchema,
  columnLabelsSchema,
  labelMapSchema,
  studyAcceleratorSchema,
  studyDatasetSchema,
  studyIdSchema,
  studyRecordSchema,
} from '../study/study-record.ts';
import { pageRequestSchema, reportRequestSchema, triedModelSchema, tryingCalls } from '../results/tried-models.ts';
import { hidingEpsilonSchema, learningSchema } from '../dp/dp-plan.ts';
import { formRanges } from '../options/table.ts';
import { exportedAs } from '../results/export-formats.ts';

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

const within = ({ min, max }: { readonly min: number; readonly max: number }) => z.int().min(min).max(max);

/** How virtual hospitals train together, with what only one way of it asks for. */
const trainingMethodSchema = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('federated'),
    /** In steps under masks, where there are enough hospitals for them. */
    isMasked: z.boolean().optional(),
  }),
  z.strictObject({
    kind: z.literal('split'),
    /** Layers that stay at the hospitals; null is half of them. */
    cut: z.int().min(1).max(1000).nullable(),
    /** The share of the base's own heads and rows that the server trains beside the adapter; null is none. */
    spf: z.number().min(0.01).max(1).nullable(),
  }),
  z.strictObject({ kind: z.literal('shielded') }),
]);

/**
 * What a person chooses of a simulation; everything else has the product's defaults. `budgetSeconds`: fewer rounds where
 * this computer would need longer, measured before the start.
 */
export const simulationChoiceSchema = z.strictObject({
  kind: z.literal('simulate').default('simulate'),
  model: z.string().min(1).max(200).default('minilm-med'),
  adapter: z.enum(['lora', 'prefix', 'head']).default('lora'),
  rank: within(formRanges.rank).default(8),
  virtualTokens: within(formRanges.virtualTokens).default(16),
  method: trainingMethodSchema.default({ kind: 'federated' }),
  hospitals: within(formRanges.hospitals).default(4),
  rounds: within(formRanges.rounds).default(4),
  /** `alike`: rows dealt at random; `different`: label shares drawn from a Dirichlet distribution. */
  data: z.enum(['alike', 'different', 'very-different']).default('different'),
  local: z.boolean().default(true),
  compare: z.boolean().default(false),
  seed: within(formRanges.seed).default(1),
  /** A registered dataset, and the study whose records permit it; null: the sample letters. */
  dataset: datasetNameSchema.nullable().default(null),
  study: recordIdSchema.nullable().default(null),
  maxTokens: lengthLimitSchema,
  budgetSeconds: z.number().positive().nullable().default(null),
  /** Noise hides the people in the rows so well; null: none does. Not where the model is split. */
  epsilon: hidingEpsilonSchema.nullable().default(null),
});
export type SimulationChoice = z.infer<typeof simulationChoiceSchema>;

/** What a person chooses of training on rows of their own, here, without virtual hospitals. */
export const trainingChoiceSchema = simulationChoiceSchema
  .omit({ method: true, hospitals: true, rounds: true, data: true, local: true, compare: true, budgetSeconds: true })
  .extend({
    kind: z.literal('train'),
    /** False: only where the test rows would hold too few cases of a rare finding. */
    crossValidates: z.boolean().default(false),
  });

export const chosenRunSchema = z.union([simulationChoiceSchema, trainingChoiceSchema]);
export type ChosenRun = z.infer<typeof chosenRunSchema>;

/** The run of two clicks: the sample letters on the built-in model, at most about a minute and a half on two cores. */
export const sampleSimulation: SimulationChoice = simulationChoiceSchema.parse({ rounds: 3, budgetSeconds: 80 });

/** Of a trial on somebody's own file, from the little that its person chooses. */
export function trialRun({ crossValidates, ...asked }: Omit<z.infer<typeof startTrialSchema>, 'choice'>): ChosenRun {
  const federation = { hospitals: trialHospitals, rounds: 3, data: 'alike' };
  // As the recipe under noise has it for the built-in encoder.
  const trained = asked.epsilon === null ? {} : { adapter: 'head' };
  return chosenRunSchema.parse({
    ...asked,
    ...trained,
    ...(asked.kind === 'simulate' ? federation : { crossValidates }),
  });
}

/** A run that is not started yet, with what is known of its rows. `tokens`: that are read of a row, on average. */
const runAheadSchema = z.strictObject({
  choice: chosenRunSchema,
  task: taskSchema,
  train: z.int().positive(),
  heldOut: z.int().nonnegative(),
  tokens: z.number().nonnegative(),
});
export type RunAhead = z.infer<typeof runAheadSchema>;

/** They differ where a fitted head may leave the adapter nothing to learn. */
const timeAheadSchema = z.object({ leastSeconds: z.number(), mostSeconds: z.number() });
export type TimeAhead = z.infer<typeof timeAheadSchema>;

export const runCalls = {
  estimate: invoke(runAheadSchema, timeAheadSchema),
  list: invoke(z.void(), z.array(runSummarySchema)),
  get: invoke(id, runRecordSchema),
  start: invoke(chosenRunSchema, id),
  pause: invoke(id, z.void()),
  resume: invoke(id, z.void()),
  /** Resolves when the run has stopped at the next step boundary, journalled. */
  stop: invoke(id, z.void()),
  /** Null: it is called after its data again. */
  rename: invoke(z.object({ id: runIdSchema, name: runNameSchema.nullable() }), z.void()),
  changed: notify(runSummarySchema),
  /** At most ten a second over all runs. */
  progress: notify(runPatchSchema),
  removed: notify(id),
} as const;

export const enclaveContract = {
  process: {
    /** Answers when the enclave can take calls. */
    hello: invoke(z.void(), z.object({ version: z.string(), processId: z.int() })),
    confinement: invoke(z.void(), confinementSchema),
    checkup: invoke(z.void(), z.array(checkLineSchema)),
    /** Journals and stops what runs, so that the process can end; resolves when nothing is lost by ending it. */
    prepareToEnd: invoke(z.void(), z.void()),
  },
  runs: {
    ...runCalls,
    remove: invoke(id, z.void()),
    /** `folder` is one the person chose; a new folder is made inside it. Loads what it wrote and measures it again. */
    exportAdapter: invoke(z.object({ id: runIdSchema, folder: path, ...exportedAs }), savedSchema),
    /** The report as HTML, for the print path. */
    report: invoke(id.extend(reportRequestSchema.shape), z.object({ html: z.string() })),
    /** The page for colleagues and the ethics board. */
    page: invoke(id.extend(pageRequestSchema.shape), z.object({ html: z.string() })),
  },
  models: {
    list: invoke(z.void(), z.array(modelSummarySchema)),
    /** A model folder or a GGUF file. `isOwned`: the files were made for this call and may be moved instead of copied. */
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
    /** Refuses a model whose weights are not there yet, where its configuration or tokenizer cannot be used. */
    expectUsable: invoke(file, z.void()),
    remove: invoke(z.object({ name: z.string() }), z.void()),
    ...tryingCalls,
    fileColumns: invoke(triedModelSchema.extend({ path, reading: trialReadingSchema }), fileColumnsSchema),
    /** Writes the table into `folder`, or goes on with one that the same call has left unfinished there. */
    predict: invoke(triedModelSchema.extend({ path, folder: path, request: predictionRequestSchema }), predictedSchema),
    predicting: notify(predictionProgressSchema),
    job: notify(jobSchema),
  },
  /** Agreements and what is taken out; taking part is done by a process of its own for each study. */
  studies: {
    list: invoke(z.void(), z.object({ studies: z.array(studyRecordSchema), damaged: z.array(z.string()) })),
    open: invoke(file, studyRecordSchema),
    columns: invoke(file, z.array(z.string())),
    /** What the rows of a file have where the study has its answers. */
    labels: invoke(study.extend({ path, columns: columnChoiceSchema }), columnLabelsSchema),
    agree: invoke(
      z.object({
        id: studyIdSchema,
        termsHash: z.string(),
        data: z
          .union([studyDatasetSchema, z.strictObject({ path, isOwned: z.boolean(), columns: columnChoiceSchema })])
          .nullable(),
        labelMap: labelMapSchema.optional(),
        padBook: z.string().nullable(),
        epsilon: hidingEpsilonSchema.optional(),
        showsOwn: z.literal(true).optional(),
      }),
      studyRecordSchema,
    ),
    /** `digest`: of the software that a person was shown. */
    approveSoftware: invoke(study.extend({ digest: z.string() }), z.void()),
    setPaused: invoke(z.object({ id: studyIdSchema, isPaused: z.boolean() }), studyRecordSchema),
    /** What computes the frozen layers when the study's process starts next; null: that process. */
    setAccelerator: invoke(study.extend({ accelerator: studyAcceleratorSchema.nullable() }), studyRecordSchema),
    /** Into the audit log: an accelerator elsewhere is about to be used, or one gave a wrong answer. */
    noteAccelerator: invoke(study.extend({ isWrong: z.boolean() }), z.void()),
    /** For the study's process, which made the key pair: what it reads its registered rows with, sealed. */
    openData: invoke(
      study.extend({ publicKey: z.string(), isCompared: z.boolean() }),
      z.object({ sealed: z.string() }),
    ),
    /** These answer for its registered dataset, as `Permit` of host/permitted-hospital.ts says. */
    beginData: invoke(study.extend({ isCompared: z.boolean() }), z.void()),
    askPermit: invoke(
      study.extend({ learning: learningSchema.nullish(), hasNews: z.boolean() }),
      z.enum(['go-on', 'read-again']),
    ),
    hasStatesAtServer: invoke(study, z.boolean()),
    /** A person lets it go on that a withdrawal had stopped, without the rows that were taken out. */
    goOnWithout: invoke(study, z.void()),
    closeData: invoke(study.extend({ how: z.enum(['done', 'cancelled', 'failed']) }), z.void()),
    leave: invoke(study, studyRecordSchema),
    remove: invoke(study, z.void()),
    /** What happened so far, without the steps. */
    events: invoke(study, z.array(timedEventSchema)),
    page: invoke(study.extend(pageRequestSchema.shape), z.object({ html: z.string() })),
    exportAdapter: invoke(z.object({ id: studyIdSchema, folder: path, ...exportedAs }), savedSchema),
    saveEvidence: invoke(z.object({ id: studyIdSchema, folder: path }), savedSchema),
  },
  data: {
    list: invoke(z.void(), z.array(datasetSchema)),
  },
  vault: {
    ...vaultCalls,
    /** Writes a page with a new code that opens the stored data; the code before opens nothing any more. */
    saveRecoverySheet: invoke(z.object({ folder: path, language: z.enum(resultLanguages) }), savedSchema),
  },
  datasets: datasetCalls,
  records: recordCalls,
  withdrawals: {
    ...withdrawalCalls,
    /** Writes the signed certificate into `folder` under a new name. */
    save: invoke(z.object({ id: certificateIdSchema, folder: path }), savedSchema),
  },
  audit: {
    ...auditCalls,
    /** Writes down what a process of a study has sent since it was started. */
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
    /** Of the settings that main keeps: before it is changed. Values are names that anybody may know, never a secret. */
    settingChanged: invoke(
      z.strictObject({ setting: auditIdSchema, before: auditIdSchema, after: auditIdSchema }),
      z.void(),
    ),
    export: invoke(z.object({ folder: path, isFhir: z.boolean() }), savedSchema),
  },
  imports: {
    ...importCalls,
    /** Looks at a file or folder and begins an import. `isOwned`: it was made for this call and is moved. */
    begin: invoke(z.object({ path, isOwned: z.boolean() }), importViewSchema),
  },
  labelling: labellingCalls,
  /** First runs on a file of the person's own, without records: see trial.ts. */
  trials: {
    /** Three rows of a file, and what would be taken for text and answer. */
    look: invoke(z.object({ path, reading: trialReadingSchema }), trialViewSchema),
    /** How long its texts are for the built-in model. */
    lengths: invoke(trialTextsSchema.extend({ path }), textLengthsSchema),
    /** `isOwned`: the file was made for this call; it is moved, and deleted with the trial. */
    start: invoke(startTrialSchema.extend({ path, isOwned: z.boolean() }), id),
    onLabels: invoke(labelledTrialSchema, id),
    /** Begins the import of its file, with all that the trial knows already answered. @throws vault-locked. */
    import: invoke(id, importViewSchema),
  },
  shielding: {
    cost: invoke(z.void(), shieldingCostSchema.nullable()),
    measure: invoke(z.void(), shieldingCostSchema),
    /** The enclave starts no process: it asks for accelerators, and is told where they listen, or why there are none. */
    wanted: notify(acceleratorRequestSchema),
    unwanted: notify(acceleratorRequestSchema.pick({ request: true })),
    started: invoke(
      z.object({ request: z.int(), addresses: z.array(path).max(2), problem: z.string().max(4000).nullable() }),
      z.void(),
    ),
  },
  pads: {
    list: invoke(z.void(), z.array(padBookSchema)),
    /** A folder the person chose; it stays where it is. */
    add: invoke(file, padIdSchema),
    forget: invoke(padIdSchema, z.void()),
  },
} as const;
export type EnclaveContract = typeof enclaveContract;
