// The jobs that a study process of a hospital or study office is started with: the invitation, the approved terms and the location of the
// data. They hold paths and choices, but no records.

import { z } from 'zod';
import { gpuProviderSchema } from '../../options/gpu-providers.ts';
import { datasetNameSchema } from '../datasets/dataset.ts';
import { maskStyleSchema } from '../datasets/masking.ts';
import { sampleNames } from '../datasets/samples.ts';
import { wantedPrivacySchema } from '../dp/dp-plan.ts';
import { membersAnswerSchema } from './members.ts';
import { officeTaskSchema } from './office.ts';
import { arithmeticSchema, preciseArithmeticSchema } from '../results/run-plan.ts';
import { taskSchema } from '../recipe.ts';
import { weightsSchema } from '../../options/run-options.ts';
import { readerVersionSchema } from '../datasets/reader-version.ts';
import { encodings, hiddenRowsChoices } from '../datasets/source-kinds.ts';
import { labelValuesSchema } from '../tasks/multi-label/value-schemas.ts';
import { labelMapSchema, studyIdSchema } from './study-record.ts';
import { trainingHoursSchema } from './training-hours.ts';

const text = z.string().min(1);

const localDataSchema = z.strictObject({
  /** The file or folder with the rows. Null selects the built-in sample. */
  data: text.nullable(),
  /** The options for reading the data, as for a run. If absent, they are detected automatically. */
  encoding: z.enum(encodings).nullable().optional(),
  sheet: text.nullable().optional(),
  hiddenRows: z.enum(hiddenRowsChoices).nullable().optional(),
  ignoreCase: z.boolean().optional(),
  emptyMeansNone: z.boolean().optional(),
  confirmReading: z.boolean().optional(),
  maskIdentifiers: z.boolean().optional(),
  keepIdentifiers: z.boolean().optional(),
  /** As for a run. If absent, the setting that this hospital began the study with is kept. */
  hasFileDefaults: z.boolean().optional(),
  /** If absent, the style that this hospital began the study with is kept. */
  maskStyle: maskStyleSchema.optional(),
  mostRows: z.int().positive().nullable().optional(),
  /** Maps the label values in the file to the study's labels. */
  labelMap: labelMapSchema.optional(),
  /** A registered dataset to use instead of a file. The process asks its parent for access, and for permission before each round. */
  dataset: datasetNameSchema.nullable().default(null),
  task: taskSchema,
  text: text.nullable(),
  pair: text.nullable(),
  label: text.nullable(),
  labelValues: labelValuesSchema.nullable().optional(),
  labelTable: text.nullable().optional(),
  join: text.nullable().optional(),
  answer: text.nullable(),
  person: text.nullable().optional(),
  withoutPerson: z.boolean().optional(),
  consentColumn: text.nullable().optional(),
  consentValues: text.nullable().optional(),
  notConsent: text.nullable().optional(),
  idKind: text.nullable().optional(),
  /** The rows of the file that a simulation has found in this computer's register. */
  withdrawnRows: z.array(z.int().nonnegative()).readonly().optional(),
  split: z
    .discriminatedUnion('kind', [
      z.strictObject({ kind: z.literal('file'), path: text }),
      z.strictObject({ kind: z.literal('ratio'), train: z.number(), validation: z.number(), test: z.number() }),
    ])
    .nullable(),
  /**
   * True to assign people to the training, validation and test sets by hash, as DP-SGD requires (data/rows/by-hash.ts). If absent, the setting
   * that this hospital began the study with is kept.
   */
  splitsByHash: z.literal(true).optional(),
  /** The rules by which a simulation reads the file that it distributes. */
  readerVersion: readerVersionSchema.optional(),
  /** The sample that a simulation distributes if it has no other data. If absent, the task's first sample is used. */
  sample: z.enum(sampleNames).optional(),
  /** True if the study began on the sample letters of an earlier version. */
  isOfFormerLetters: z.literal(true).optional(),
  /** The indices of this hospital's training rows, when a simulation distributes one file. Null means all rows. */
  rows: z.array(z.int().nonnegative()).nullable(),
  /** The fingerprint of the expected training inputs, if the process that distributed the rows has read them. */
  inputsSha256: text.optional(),
  seed: z.int().nonnegative(),
});
export type LocalData = z.infer<typeof localDataSchema>;

export const fileChoices = localDataSchema
  .omit({
    dataset: true,
    task: true,
    maskStyle: true,
    hasFileDefaults: true,
    withdrawnRows: true,
    labelMap: true,
    splitsByHash: true,
    readerVersion: true,
    sample: true,
    isOfFormerLetters: true,
    rows: true,
    inputsSha256: true,
    seed: true,
  })
  .required();
type FileChoices = z.infer<typeof fileChoices>;

/** The names of the options that describe a file and its rows, which are the same for a run and for a hospital. */
export const fileChoiceNames = fileChoices.keyof().options;

/** Extracts the file options and requires all of them, because a missing one would change how rows are read or skip redaction. */
export const fileChoicesOf = (options: FileChoices): FileChoices => fileChoices.strip().parse(options);

/** The address of one accelerator, and optionally of a second one that multiplies the one-time pads. */
const acceleratorAddressesSchema = z.array(text).min(1).max(2);

export const hospitalJobSchema = z.strictObject({
  invitation: text,
  officeKey: z.string().nullable(),
  /** The hash of the terms that the user approved. No data is read without it. */
  approved: z.string(),
  /** The folder for this hospital's state in this study. It is created if it does not exist. */
  folder: text,
  storeRoot: text,
  threads: z.int().positive(),
  /** True if the user chose `threads`. Otherwise the engine may use fewer. */
  hasChosenThreads: z.literal(true).optional(),
  /** The engine to use. If absent, the first engine that passes its self-test is used. */
  engine: z.enum(['onnx', 'tfjs', ...gpuProviderSchema.options]).optional(),
  /** If absent, the arithmetic that suits this computer is chosen when the hospital begins the study. */
  arithmetic: arithmeticSchema.optional(),
  /** With int8, the arithmetic for everything except gradients. It is chosen when the hospital begins the study. */
  inferenceArithmetic: preciseArithmeticSchema.optional(),
  /**
   * True if the parent process runs the model for this one, and so sees its inputs and outputs. It is meant for simulations, whose parent
   * process already has the rows.
   */
  isEngineLent: z.literal(true).optional(),
  /**
   * The addresses of accelerators that compute the frozen layers and see only values under one-time pads. If absent, this process computes
   * those layers itself.
   */
  accelerators: acceleratorAddressesSchema.optional(),
  /** The weight format of the base model on this computer. */
  weights: weightsSchema,
  data: localDataSchema,
  /** This hospital's own minimum of differential privacy, even if the terms ask for less. If absent, the terms apply. */
  privacy: wantedPrivacySchema.optional(),
  /** True if the study office may receive this hospital's individual results, provided that the terms allow it too. */
  showsOwn: z.literal(true).optional(),
  /** The user's answer about the members' code. `ask` requires a comparison without naming a code, and is the default in a real study. */
  membersCode: membersAnswerSchema.or(z.literal('ask')).optional(),
  /** True if the process stays connected while the code needs confirmation, so that the app shows the current one. Otherwise it fails. */
  waitsForCode: z.literal(true).optional(),
  /** True if the user has checked the labels, so that the hospital does not pause when they seem to be swapped. */
  confirmsLabels: z.literal(true).optional(),
  /** If absent, the hospital trains at any time. */
  hours: trainingHoursSchema.optional(),
  /** The text of `agreement.json`, if the process is to store it with the invitation once it has read the rows. */
  agreement: text.optional(),
  padFolder: z.string().nullable(),
  /** The server's current address, if it differs from the one in the invitation. */
  server: z.string().nullable().optional(),
  /** True if the process asks before it trains, so that several hospitals on one computer take turns. */
  hasTurns: z.boolean(),
  /** The number of validation rows on which the hospital's own model is evaluated after each round. 0 turns this off. */
  ownRows: z.int().nonnegative(),
  /** True if the shared model is evaluated on the hospital's own held-out rows after each round. */
  evaluatesShared: z.boolean(),
  /** True to keep every round's shared adapter and the hospital's own adapter after its first round. Simulations evaluate both. */
  keepsRounds: z.boolean(),
  reattestEveryMs: z.number().positive(),
  /** True to train a local-only model after the study has ended and compare the two. The process makes no connection. */
  isComparing: z.literal(true).optional(),
});
export type HospitalJob = z.infer<typeof hospitalJobSchema>;

/** A job that tells the server that this hospital is leaving the study. It reads neither data nor model. */
export const leavingJobSchema = hospitalJobSchema
  .pick({ invitation: true, officeKey: true, folder: true, padFolder: true, server: true, reattestEveryMs: true })
  .extend({
    isLeaving: z.literal(true),
    /** True if the hospital stays in the study and only asks the server to delete its hidden states. */
    takesBack: z.literal(true).optional(),
  });
export type LeavingJob = z.infer<typeof leavingJobSchema>;

/** A job that queries the model held by the server of a split study. It reads no data. */
export const askingJobSchema = leavingJobSchema.omit({ isLeaving: true, takesBack: true }).extend({
  isAsking: z.literal(true),
  storeRoot: text,
  threads: z.int().positive(),
  question: text,
  /** The second text, for a task with two texts. Null otherwise. */
  pair: text.nullable(),
  maxNewTokens: z.int().positive(),
  temperature: z.number().min(0),
  topP: z.number().positive().max(1),
  seed: z.int().nonnegative(),
});
export type AskingJob = z.infer<typeof askingJobSchema>;

/** A job that asks a consortium's server for this hospital's offers. The parent's `MemberKeeper` says which server. */
export const fetchingJobSchema = z.strictObject({ isFetching: z.literal(true) });
export type FetchingJob = z.infer<typeof fetchingJobSchema>;

/** The study office's job: it fetches the study's status from the server, saves the results and sends orders. It reads no data. */
export const officeJobSchema = z.strictObject({
  isOffice: z.literal(true),
  /** The study's folder, which holds the study office's key. */
  folder: text,
  storeRoot: text,
  threads: z.int().positive(),
  /** True to run until the study ends, reconnecting as needed. If false, the process exits after it has reported once. */
  follows: z.boolean(),
  /** True to save the adapters of completed rounds that have not been saved yet. */
  savesResults: z.boolean(),
  /** The folder for the results. Null means `results` in the study's folder. */
  results: text.nullable(),
  order: officeTaskSchema.nullable(),
  /** The readings of the key's passphrase, if it has one. */
  passphrase: z.array(z.string()).optional(),
});
export type OfficeJob = z.infer<typeof officeJobSchema>;

/** Starts the process for a study that was agreed to, or left, in the app. Everything else is in the study's folder under the data root. */
export const studyStartSchema = z.strictObject({
  dataRoot: text,
  study: studyIdSchema,
  threads: z.int().positive(),
  accelerators: acceleratorAddressesSchema.optional(),
  /** If present, the process only queries the model that the server holds. */
  asks: askingJobSchema.pick({ question: true, pair: true }).optional(),
  /** If true, the process only compares the study's adapter with a local-only model. */
  compares: z.literal(true).optional(),
  /** If true, the process only asks the server to delete this hospital's hidden states. */
  takesBack: z.literal(true).optional(),
});
export type StudyStart = z.infer<typeof studyStartSchema>;
