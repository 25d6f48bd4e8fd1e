// The facts that an import gathers about its source, its rows and its split. They hold file and column names, counts and fractions, but
// never the content of a row. Labels are included as class names, and are shown to the steward who imports them.

import { z } from 'zod';
import { identifyingIdsSchema, singlyDecidedSchema } from './dataset.ts';
import { valueQuestionSchema } from '../tasks/multi-label/value-schemas.ts';
import { consentFindingsSchema } from './consent-reading.ts';
import { fileJoinSchema } from './file-join.ts';
import { dataNoteSchema } from './notes.ts';
import { refusalSchema } from './refusals.ts';
import { formSchema } from '../tasks/fields/form.ts';

const count = z.int().nonnegative();

export const sourceFactsSchema = z.object({
  fileName: z.string(),
  kind: z.string(),
  encoding: z.string().nullable(),
  delimiter: z.string().nullable(),
  hasHeader: z.boolean().nullable(),
  /** The sheet names of a workbook, starting with the sheet that is read. */
  sheets: z.array(z.string()).default([]),
  /** True if several sheets have the same columns and can be read as one table. */
  hasAlikeSheets: z.boolean().default(false),
  /** Present for a folder of documents. */
  join: fileJoinSchema.optional(),
  sizeBytes: count,
  rowsEstimate: count,
  rowsSampled: count,
  confidence: z.enum(['high', 'medium', 'low']),
  notes: z.array(dataNoteSchema),
  columns: z.array(
    z.object({
      name: z.string(),
      type: z.enum(['text', 'number', 'date', 'boolean', 'list', 'empty']),
      /** The number of sampled rows with a value in this column. */
      filled: count,
      /** The number of distinct values in the sampled rows. */
      distinct: count,
      /** The mean length of the sampled values. */
      averageCharacters: z.number().nonnegative(),
      /** The number of distinct labels, if the column's cells are lists of labels. */
      listed: count.optional(),
      /** The length of the lists, if they are multi-hot vectors. */
      positions: count.optional(),
      hasSpans: z.literal(true).optional(),
      /** Present if the column is named like a record ID, but its sampled values are identifiers. */
      hasIdentifyingIds: z.literal(true).optional(),
      /** The class of identifier that most of the column's sampled values contain. Null if there is none. */
      identifier: z.object({ class: z.string(), share: z.number() }).nullable().default(null),
    }),
  ),
});
export type SourceFacts = z.infer<typeof sourceFactsSchema>;

const readingFactsSchema = z.object({
  /** The `readersVersion` that read the source, as on the dataset card. */
  readers: z.int().positive().optional(),
  /** The number of rows that have everything the task needs, before rows are dropped for identifiers or as duplicates. */
  rows: count,
  rowErrors: count,
  firstRowErrors: z.array(z.object({ file: z.string(), line: count, kind: z.string(), message: z.string() })),
  notes: z.array(dataNoteSchema),
  withoutText: count,
  withoutLabel: count,
  outsideWindow: count,
  withoutConsent: count.optional(),
  identifiers: z.array(z.object({ class: z.string(), letter: z.string(), findings: count, texts: count })),
  detectors: z.record(z.string(), count),
  textsWithFindings: count,
  recordIds: identifyingIdsSchema.nullable().optional(),
  /** The fraction of the sampled texts in each language (an ISO 639 code). A null language means that it could not be detected. */
  languages: z.array(z.object({ language: z.string().nullable(), share: z.number() })),
  /** The labels, most frequent first. Null if there are more than 2,000 distinct labels, and empty if the task has none. */
  labels: z.array(z.object({ label: z.string(), rows: count })).nullable(),
  /** The values of coded label columns that need a meaning. While one of them has none, no row is usable. */
  labelValues: z.array(valueQuestionSchema).optional(),
  /** The columns with refusals. Only migrations/import-draft.ts reads this, and nothing writes it. */
  refusals: z.array(refusalSchema).optional(),
  form: formSchema.optional(),
  declaredForm: formSchema.optional(),
  /** The number of distinct people. Null if the source has no patient key. */
  people: count.nullable(),
  years: z.object({ from: z.int(), to: z.int() }).nullable(),
  lengths: z.object({ median: count, p95: count, longest: count }),
});
export type ReadingFacts = z.infer<typeof readingFactsSchema>;

const splitFactsSchema = z.object({
  rows: z.object({ train: count, validation: count, test: count }),
  people: z.object({ train: count, validation: count, test: count }).nullable(),
  isByPerson: z.boolean(),
  /** True if a patient has rows in several sets. */
  hasOverlap: z.boolean().optional(),
  /** The number of rows dropped because another row has the same text and label. One copy of each is kept. */
  repeated: count,
  singly: singlyDecidedSchema.prefault({}),
  /** The number of rows dropped by a `drop` decision in the identifiers check. */
  dropped: count,
  exactPairsAcross: count,
  nearPairsAcross: count,
  /** The number of test rows whose text is the same, or nearly the same, as that of a training row. */
  copiedTestRows: count.optional(),
  /** The number of groups of near-duplicate rows that were placed in the same part of the split. */
  groupsKeptTogether: count,
  /** The number of rows that keep the set that they, or their patient, had in an earlier version. */
  setsKept: count.optional(),
  /** The number of rows that are left out because a steward has erased these letters. */
  erased: count.optional(),
  /** Present if this import lacks letters that these added files brought, or has them with another text, value or patient. */
  laterLetters: z.object({ missing: count, changed: count, files: z.array(z.string()) }).optional(),
  contentBytes: count,
});
export type SplitFacts = z.infer<typeof splitFactsSchema>;

/**
 * The measured cost of a few training steps on the dataset's texts, from which `trainingCostOf` estimates a round on this computer.
 * `imports.estimate` measures it, and it is kept until the rows are read again.
 */
const trainingProbeSchema = z.object({
  model: z.string(),
  adapter: z.string(),
  steps: z.int().positive(),
  batch: z.int().positive(),
  secondsPerStep: z.number().positive(),
  /** The token limit above which texts are truncated. `cutShare` is the fraction of the measured texts that were truncated. */
  maxTokens: z.int().positive(),
  cutShare: z.number().min(0).max(1),
  /** The peak memory of the whole training process. */
  memoryBytes: count,
  /** The size of the adapter, which is what a hospital sends in a round, before encryption. */
  adapterBytes: count,
});
export type TrainingProbe = z.infer<typeof trainingProbeSchema>;

const recordDatesSchema = z.object({
  approvalEnds: z.string().nullable(),
  studyEnds: z.string().nullable(),
  /** The date on which the records were looked up. */
  today: z.string().nullable().default(null),
});
export type RecordDates = z.infer<typeof recordDatesSchema>;

export const importFactsSchema = z.object({
  source: sourceFactsSchema.nullable(),
  /** Present if the source or a list records the patients' consent. No row is read while it needs a confirmation. */
  consent: consentFindingsSchema.optional(),
  reading: readingFactsSchema.nullable(),
  /** Describes the latest reading of the rows: `of` identifies it, and `texts` is the number of texts that can be sampled. */
  sample: z.object({ of: z.string(), texts: count }).nullable().default(null),
  /** The number of individually decided findings in each identifier class. */
  singly: z.record(z.string(), count).default({}),
  split: splitFactsSchema.nullable(),
  /** Null until the cost of training has been measured. */
  training: trainingProbeSchema.nullable().default(null),
  /** The end dates of the governance records that the permission step refers to. */
  records: recordDatesSchema.nullable(),
});
export type ImportFacts = z.infer<typeof importFactsSchema>;

export const noFacts: ImportFacts = {
  source: null,
  reading: null,
  sample: null,
  singly: {},
  split: null,
  training: null,
  records: null,
};

/** Estimates the cost of one round, which is one pass over the training rows. Returns null until the split and the probe are known. */
export function trainingCostOf({ split, training }: ImportFacts): {
  readonly seconds: number;
  readonly memoryBytes: number;
  readonly bytesOut: number;
} | null {
  if (split === null || training === null) return null;
  const steps = Math.ceil(split.rows.train / training.batch);
  return {
    seconds: steps * training.secondsPerStep,
    memoryBytes: training.memoryBytes,
    bytesOut: training.adapterBytes,
  };
}
