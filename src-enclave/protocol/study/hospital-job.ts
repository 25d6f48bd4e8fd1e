// What a hospital's enclave process is started with: the invitation, what was approved, and where its own data is. Paths and
// choices only.

import { z } from 'zod';
import { datasetNameSchema } from '../datasets/dataset.ts';
import { maskStyleSchema } from '../datasets/masking.ts';
import { wantedPrivacySchema } from '../dp/dp-plan.ts';
import { officeTaskSchema } from './office.ts';
import { arithmeticSchema, taskSchema } from '../results/run-events.ts';
import { weightsSchema } from '../options/run-options.ts';
import { encodings, hiddenRowsChoices } from '../datasets/source-kinds.ts';
import { labelMapSchema, studyIdSchema } from './study-record.ts';

const text = z.string().min(1);

const localDataSchema = z.strictObject({
  /** A file or folder of rows; null is the embedded sample. */
  data: text.nullable(),
  /** How it is read, as for a run; left out, it is found out. */
  encoding: z.enum(encodings).nullable().optional(),
  sheet: text.nullable().optional(),
  hiddenRows: z.enum(hiddenRowsChoices).nullable().optional(),
  ignoreCase: z.boolean().optional(),
  maskIdentifiers: z.boolean().optional(),
  /** Left out: as the study began here. */
  maskStyle: maskStyleSchema.optional(),
  mostRows: z.int().positive().nullable().optional(),
  /** Labels of the study by what the file has in their place. */
  labelMap: labelMapSchema.optional(),
  /** A registered dataset instead: the process asks whoever started it for the rows, and again before each round. */
  dataset: datasetNameSchema.nullable().default(null),
  task: taskSchema,
  text: text.nullable(),
  pair: text.nullable(),
  label: text.nullable(),
  labelTable: text.nullable().optional(),
  join: text.nullable().optional(),
  answer: text.nullable(),
  person: text.nullable().optional(),
  split: z
    .discriminatedUnion('kind', [
      z.strictObject({ kind: z.literal('file'), path: text }),
      z.strictObject({ kind: z.literal('ratio'), train: z.number(), validation: z.number(), test: z.number() }),
    ])
    .nullable(),
  /** As the option of a run. Left out: as when the study began here. */
  splitsByHash: z.literal(true).optional(),
  /** Which of the training rows this hospital has: simulations deal out one file. Null: all. */
  rows: z.array(z.int().nonnegative()).nullable(),
  /** Fingerprint of what is to be trained on, where whoever dealt the rows has read them. */
  inputsSha256: text.optional(),
  seed: z.int().nonnegative(),
});
export type LocalData = z.infer<typeof localDataSchema>;

const fileChoices = localDataSchema
  .omit({
    dataset: true,
    task: true,
    maskStyle: true,
    labelMap: true,
    splitsByHash: true,
    rows: true,
    inputsSha256: true,
    seed: true,
  })
  .required();
type FileChoices = z.infer<typeof fileChoices>;

/** What is said of a file and its rows, by the same names for a run and for a hospital. */
export const fileChoiceNames = fileChoices.keyof().options;

/** All of it: what was left out would be read in another way, or unmasked. */
export const fileChoicesOf = (options: FileChoices): FileChoices => fileChoices.strip().parse(options);

/** One, or a second that multiplies the masks. */
const acceleratorAddressesSchema = z.array(text).min(1).max(2);

export const hospitalJobSchema = z.strictObject({
  invitation: text,
  officeKey: z.string().nullable(),
  /** Hash of the terms that a person approved; nothing is read of the data without it. */
  approved: z.string(),
  /** State of this hospital in this study; made if it is not there. */
  folder: text,
  storeRoot: text,
  threads: z.int().positive(),
  /** What computes; left out, the first engine that passes its self-test. */
  engine: z.enum(['onnx', 'tfjs', 'cuda', 'dml', 'coreml', 'webgpu']).optional(),
  /** Left out, what suits this computer when the study begins here. */
  arithmetic: arithmeticSchema.optional(),
  /** Whoever started the process computes for it, and sees its numbers: for simulations, which dealt it its rows. */
  isEngineLent: z.literal(true).optional(),
  /** Where accelerators listen that compute the frozen layers and see masked numbers only; left out: this process computes them. */
  accelerators: acceleratorAddressesSchema.optional(),
  /** Of the base model, on this computer. */
  weights: weightsSchema,
  data: localDataSchema,
  /** This hospital hides the people in its data at least so well, whatever the terms ask for. Left out: as they ask. */
  privacy: wantedPrivacySchema.optional(),
  /** The office may have this hospital's own figures, where the terms say so too. */
  showsOwn: z.literal(true).optional(),
  padFolder: z.string().nullable(),
  /** Where the server is now, when it is no longer where the invitation says. */
  server: z.string().nullable().optional(),
  /** Asks before it trains, so that several on one computer take turns. */
  hasTurns: z.boolean(),
  /** Rows of the validation part on which the hospital's own model is tried after each round; 0 for none. */
  ownRows: z.int().nonnegative(),
  /** Whether the shared model is tried on the hospital's own held-out rows after each round. */
  evaluatesShared: z.boolean(),
  /** Keeps the shared adapter of every round, and where its own first round ended: simulations look at both. */
  keepsRounds: z.boolean(),
  reattestEveryMs: z.number().positive(),
  /** Once the study is over: trains the same model on this hospital's rows alone, and compares. Connects to nobody. */
  isComparing: z.literal(true).optional(),
});
export type HospitalJob = z.infer<typeof hospitalJobSchema>;

/** Tells the server that this hospital leaves. Reads neither data nor model. */
export const leavingJobSchema = hospitalJobSchema
  .pick({ invitation: true, officeKey: true, folder: true, padFolder: true, server: true, reattestEveryMs: true })
  .extend({
    isLeaving: z.literal(true),
    /** It keeps its place, and only has the server delete its hidden states. */
    takesBack: z.literal(true).optional(),
  });
export type LeavingJob = z.infer<typeof leavingJobSchema>;

/** Asks the model that the server of a split study keeps. Reads no data. */
export const askingJobSchema = leavingJobSchema.omit({ isLeaving: true, takesBack: true }).extend({
  isAsking: z.literal(true),
  storeRoot: text,
  threads: z.int().positive(),
  question: text,
  /** The second text of a task with two; else null. */
  pair: text.nullable(),
  maxNewTokens: z.int().positive(),
  temperature: z.number().min(0),
  topP: z.number().positive().max(1),
  seed: z.int().nonnegative(),
});
export type AskingJob = z.infer<typeof askingJobSchema>;

/** The study office: it asks its server how things stand, keeps the results, and gives orders. Reads no data. */
export const officeJobSchema = z.strictObject({
  isOffice: z.literal(true),
  /** The folder of the study, with the key of the office. */
  folder: text,
  storeRoot: text,
  threads: z.int().positive(),
  /** Goes on until the study has ended, through lost connections; else it ends once it has answered. */
  follows: z.boolean(),
  /** Keeps the adapters of complete rounds that are not there yet. */
  savesResults: z.boolean(),
  /** Where to; null: `results` in the folder of the study. */
  results: text.nullable(),
  order: officeTaskSchema.nullable(),
});
export type OfficeJob = z.infer<typeof officeJobSchema>;

/** A study that was agreed to in the app, or left: its folder under the data root has everything else. */
export const studyStartSchema = z.strictObject({
  dataRoot: text,
  study: studyIdSchema,
  threads: z.int().positive(),
  accelerators: acceleratorAddressesSchema.optional(),
  /** Only asks the model that its server keeps. */
  asks: askingJobSchema.pick({ question: true, pair: true }).optional(),
  /** Only compares its adapter with what this hospital reaches alone. */
  compares: z.literal(true).optional(),
  /** Only has its server delete the hidden states of this hospital. */
  takesBack: z.literal(true).optional(),
});
export type StudyStart = z.infer<typeof studyStartSchema>;
