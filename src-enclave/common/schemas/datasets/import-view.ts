// The state of an import, and the previews of its rows, as the app and the terminal display them.

import { z } from 'zod';
import { importFactsSchema } from './import-facts.ts';
import { identifierDecisionSchema } from './dataset.ts';
import { importAnswersSchema, importProblemSchema, importStepIdSchema } from './import-steps.ts';
import { findingIdSchema } from './text-sample.ts';
import { failureSchema, runIdSchema } from '../results/run-record.ts';

const count = z.int().nonnegative();

export const importIdSchema = z.string().regex(/^import-[0-9a-f]{12}$/);

const importProgressSchema = z.object({
  what: z.enum(['inspecting', 'reading', 'comparing', 'writing']),
  done: count,
  total: count,
  rows: count,
  startedAtMs: z.number(),
});
export type ImportProgress = z.infer<typeof importProgressSchema>;

export const importViewSchema = z.object({
  id: importIdSchema,
  /** Orders the views of one import: a higher revision is newer. */
  revision: count,
  fileName: z.string(),
  createdAtMs: z.number(),
  /** `working` means that `progress` describes the current work. `waiting` means that the import needs an answer from the user. */
  state: z.enum(['working', 'waiting', 'ready-to-sign', 'signed']),
  step: importStepIdSchema.nullable(),
  answers: importAnswersSchema,
  suggestions: importAnswersSchema,
  facts: importFactsSchema,
  /** The columns that are fields of the schema. Only the response to an answer with a schema has them. */
  schemaColumns: z.array(z.string()).optional(),
  problems: z.array(importProblemSchema),
  progress: importProgressSchema.nullable(),
  /** The most recent failure, if any. The answers are kept after a failure. */
  failure: failureSchema.nullable(),
  /** The test run that this import was started from, which is deleted when the import is signed. */
  trial: runIdSchema.nullable().default(null),
  /** The resulting dataset. Null until the import is signed. */
  dataset: z.object({ id: z.string(), version: z.int().positive() }).nullable(),
});
export type ImportView = z.infer<typeof importViewSchema>;

/** The rows that a steward asked to preview, redacted according to the decisions so far. */
export const previewRowsSchema = z.object({
  rows: z.array(z.object({ first: z.string(), second: z.string().nullable(), outcome: z.string() })).max(3),
});
export type PreviewRows = z.infer<typeof previewRowsSchema>;

/** The first rows of a source as currently parsed, before any other step. They have all columns, redacted and truncated. */
export const firstRowsSchema = z.object({
  columns: z.array(z.string()),
  rows: z.array(z.array(z.string())).max(3),
});
export type FirstRows = z.infer<typeof firstRowsSchema>;

/**
 * Requests findings for a steward to review one by one. Each is shown unredacted, within a few words of context in which all other findings
 * are redacted.
 */
export const findingsRequestSchema = z.strictObject({
  /** The identifier class to show. Null shows all classes. */
  class: z.string().max(40).nullable(),
  /** The last finding that was already shown. Null starts at the first finding. */
  after: findingIdSchema.nullable(),
  most: z.int().min(1).max(50),
});
export type FindingsRequest = z.infer<typeof findingsRequestSchema>;

export const findingsPageSchema = z.object({
  findings: z.array(
    z.object({
      /** The finding's key in `answers.identifiers.findings`. */
      id: findingIdSchema,
      class: z.string(),
      field: z.enum(['first', 'second', 'outcome']),
      before: z.string(),
      found: z.string(),
      after: z.string(),
      /** The current decision, made individually or for its class. Null if it is undecided. */
      decision: identifierDecisionSchema.nullable(),
      isSingle: z.boolean(),
    }),
  ),
  hasMore: z.boolean(),
});
export type FindingsPage = z.infer<typeof findingsPageSchema>;

/** Requests redacted texts from a random sample, starting at position `after`. */
export const sampleRequestSchema = z.strictObject({ after: count, most: z.int().min(1).max(60) });
export type SampleRequest = z.infer<typeof sampleRequestSchema>;

export const samplePageSchema = z.object({
  texts: z.array(
    z.object({
      field: z.enum(['first', 'second', 'outcome']),
      /** The 0-based index of the sampled row that this text belongs to. */
      number: count,
      /** The redacted text, as it will be stored. */
      text: z.string(),
      /**
       * For each redaction, the offset at which the text continues after it, in the redacted text and in the original. `missedIdentifierId` uses
       * these with `row` and `hash`.
       */
      resumes: z.array(z.tuple([count, count])),
      row: z.string(),
      hash: z.string(),
    }),
  ),
  /** The number of rows in the whole sample. A steward can request more. */
  size: count,
});
export type SamplePage = z.infer<typeof samplePageSchema>;

/** The recall of the identifiers check on public annotated datasets, measured on texts that were not used to develop it. */
export const recallSchema = z.object({
  version: z.string(),
  sets: z.array(
    z.object({
      set: z.enum(['meddocan', 'asq-phi']),
      texts: count,
      marked: count,
      /** The number of annotated identifiers that were fully redacted. */
      masked: count,
      /** The number of texts in which a patient's name or id was missed entirely. */
      textsWithPatient: count,
      otherWords: count,
      otherMasked: count,
    }),
  ),
});
export type Recall = z.infer<typeof recallSchema>;
