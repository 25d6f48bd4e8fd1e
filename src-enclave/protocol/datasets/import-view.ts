// An import as a screen or a terminal shows it.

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
  /** Of two views of an import, the one with the higher number is newer. */
  revision: count,
  fileName: z.string(),
  createdAtMs: z.number(),
  /** `working`: see `progress`. `waiting`: for an answer. */
  state: z.enum(['working', 'waiting', 'ready-to-sign', 'signed']),
  step: importStepIdSchema.nullable(),
  answers: importAnswersSchema,
  suggestions: importAnswersSchema,
  facts: importFactsSchema,
  problems: z.array(importProblemSchema),
  progress: importProgressSchema.nullable(),
  /** The last thing that went wrong; the answers are kept. */
  failure: failureSchema.nullable(),
  /** The trial that it goes on from: deleted when this is signed. */
  trial: runIdSchema.nullable().default(null),
  /** Once signed. */
  dataset: z.object({ id: z.string(), version: z.int().positive() }).nullable(),
});
export type ImportView = z.infer<typeof importViewSchema>;

/** Rows that a steward asked to see, masked as decided so far. */
export const previewRowsSchema = z.object({
  rows: z.array(z.object({ first: z.string(), second: z.string().nullable(), outcome: z.string() })).max(3),
});
export type PreviewRows = z.infer<typeof previewRowsSchema>;

/** The first rows of a source as it is read now, before anything else is asked: all columns, identifiers masked, texts cut. */
export const firstRowsSchema = z.object({
  columns: z.array(z.string()),
  rows: z.array(z.array(z.string())).max(3),
});
export type FirstRows = z.infer<typeof firstRowsSchema>;

/** Findings that a steward looks at one by one: each in clear, in a few words around it in which all others are masked. */
export const findingsRequestSchema = z.strictObject({
  /** Null: of every class. */
  class: z.string().max(40).nullable(),
  /** The last one that was shown; null: from the first. */
  after: findingIdSchema.nullable(),
  most: z.int().min(1).max(50),
});
export type FindingsRequest = z.infer<typeof findingsRequestSchema>;

export const findingsPageSchema = z.object({
  findings: z.array(
    z.object({
      /** Key of `answers.identifiers.findings`. */
      id: findingIdSchema,
      class: z.string(),
      field: z.enum(['first', 'second', 'outcome']),
      before: z.string(),
      found: z.string(),
      after: z.string(),
      /** As it is decided now, by itself or by its class; null: not yet. */
      decision: identifierDecisionSchema.nullable(),
      isSingle: z.boolean(),
    }),
  ),
  hasMore: z.boolean(),
});
export type FindingsPage = z.infer<typeof findingsPageSchema>;

/** Masked texts of a random sample, from a place in it on. */
export const sampleRequestSchema = z.strictObject({ after: count, most: z.int().min(1).max(60) });
export type SampleRequest = z.infer<typeof sampleRequestSchema>;

export const samplePageSchema = z.object({
  texts: z.array(
    z.object({
      field: z.enum(['first', 'second', 'outcome']),
      /** Which of the sampled rows it belongs to, from 0. */
      number: count,
      /** As it is kept. */
      text: z.string(),
      /** Where it goes on behind each mask: here, and in the text that was read. With `row` and `hash`, for `leftIdOf`. */
      resumes: z.array(z.tuple([count, count])),
      row: z.string(),
      hash: z.string(),
    }),
  ),
  /** Rows of the whole sample; more can be read where more are wanted. */
  size: count,
});
export type SamplePage = z.infer<typeof samplePageSchema>;

/** What the identifiers check masks of what is marked in public sets, in texts that it was not written with. */
export const recallSchema = z.object({
  version: z.string(),
  sets: z.array(
    z.object({
      set: z.enum(['meddocan', 'asq-phi']),
      texts: count,
      marked: count,
      /** Wholly. */
      masked: count,
      /** In which a patient's name or id was not touched. */
      textsWithPatient: count,
      otherWords: count,
      otherMasked: count,
    }),
  ),
});
export type Recall = z.infer<typeof recallSchema>;
