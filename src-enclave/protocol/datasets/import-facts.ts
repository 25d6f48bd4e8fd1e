// What is known of an import: of its source before it is read, of its rows afterwards, of its split. Names of files and
// columns, counts, shares; never a value of a row. Labels are names of classes, and are shown to the steward who imports them.

import { z } from 'zod';
import { singlyDecidedSchema } from './dataset.ts';
import { dataNoteSchema } from '../words/note-words.ts';

const count = z.int().nonnegative();

export const sourceFactsSchema = z.object({
  fileName: z.string(),
  kind: z.string(),
  encoding: z.string().nullable(),
  delimiter: z.string().nullable(),
  hasHeader: z.boolean().nullable(),
  /** Of a workbook, the one that is read first. */
  sheets: z.array(z.string()).default([]),
  /** Some have the same columns, and can be read as one table. */
  hasAlikeSheets: z.boolean().default(false),
  sizeBytes: count,
  rowsEstimate: count,
  rowsSampled: count,
  confidence: z.enum(['high', 'medium', 'low']),
  notes: z.array(dataNoteSchema),
  columns: z.array(
    z.object({
      name: z.string(),
      type: z.enum(['text', 'number', 'date', 'boolean', 'list', 'empty']),
      /** Sampled rows that hold something. */
      filled: count,
      /** Different values among them. */
      distinct: count,
      /** Of the values in the sample. */
      averageCharacters: z.number().nonnegative(),
      /** Where its cells are lists of labels: how many different ones those have. */
      listed: count.optional(),
      hasSpans: z.literal(true).optional(),
      /** The class of identifier that most of its sampled values hold. */
      identifier: z.object({ class: z.string(), share: z.number() }).nullable().default(null),
    }),
  ),
});
export type SourceFacts = z.infer<typeof sourceFactsSchema>;

const readingFactsSchema = z.object({
  /** As on the card. */
  readers: z.int().positive().optional(),
  /** Rows with what the task needs, before identifiers and repeats are taken out. */
  rows: count,
  rowErrors: count,
  firstRowErrors: z.array(z.object({ file: z.string(), line: count, kind: z.string(), message: z.string() })),
  notes: z.array(dataNoteSchema),
  withoutText: count,
  withoutLabel: count,
  outsideWindow: count,
  identifiers: z.array(z.object({ class: z.string(), letter: z.string(), findings: count, texts: count })),
  detectors: z.record(z.string(), count),
  textsWithFindings: count,
  /** ISO 639-3; null: too short to tell. Shares of the sampled texts. */
  languages: z.array(z.object({ language: z.string().nullable(), share: z.number() })),
  /** By falling count; null: more than a thousand different ones. Empty where the task has none. */
  labels: z.array(z.object({ label: z.string(), rows: count })).nullable(),
  /** Null: the source has no person key. */
  people: count.nullable(),
  years: z.object({ from: z.int(), to: z.int() }).nullable(),
  lengths: z.object({ median: count, p95: count, longest: count }),
});
export type ReadingFacts = z.infer<typeof readingFactsSchema>;

const splitFactsSchema = z.object({
  rows: z.object({ train: count, validation: count, test: count }),
  people: z.object({ train: count, validation: count, test: count }).nullable(),
  isByPerson: z.boolean(),
  /** Said the same as another row with the same answer: one of each is kept. */
  repeated: count,
  singly: singlyDecidedSchema.prefault({}),
  /** Left out by the decision `drop`. */
  dropped: count,
  exactPairsAcross: count,
  nearPairsAcross: count,
  /** Groups of near-alike rows that were put on one side. */
  groupsKeptTogether: count,
  contentBytes: count,
});
export type SplitFacts = z.infer<typeof splitFactsSchema>;

/**
 * What a few steps of training on the dataset's own texts took on this computer; `trainingCostOf` reckons a round from it.
 * Measured when `imports.estimate` asks for it, and kept until the rows are read again.
 */
const trainingProbeSchema = z.object({
  model: z.string(),
  adapter: z.string(),
  steps: z.int().positive(),
  batch: z.int().positive(),
  secondsPerStep: z.number().positive(),
  /** Longer texts are cut; the share of those tried that were. */
  maxTokens: z.int().positive(),
  cutShare: z.number().min(0).max(1),
  /** Of the whole process that trained, when it was largest. */
  memoryBytes: count,
  /** Of the adapter: what a hospital sends in a round, before encryption. */
  adapterBytes: count,
});
export type TrainingProbe = z.infer<typeof trainingProbeSchema>;

const recordDatesSchema = z.object({
  approvalEnds: z.string().nullable(),
  studyEnds: z.string().nullable(),
  /** When they were looked up. */
  today: z.string().nullable().default(null),
});
export type RecordDates = z.infer<typeof recordDatesSchema>;

export const importFactsSchema = z.object({
  source: sourceFactsSchema.nullable(),
  reading: readingFactsSchema.nullable(),
  /** Of the rows as they were read last: what names them, and how many there are to draw a sample from. */
  sample: z.object({ of: z.string(), texts: count }).nullable().default(null),
  /** By class, findings that were decided by themselves. */
  singly: z.record(z.string(), count).default({}),
  split: splitFactsSchema.nullable(),
  /** Null: not tried yet. */
  training: trainingProbeSchema.nullable().default(null),
  /** Of the records that the permission step names. */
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

/** What one round costs at this hospital: once over its training rows. Null until both are known. */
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
