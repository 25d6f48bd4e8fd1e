// Trying a trained model: on one text, with the words that decided, and on the test rows that it got wrong.
// Texts pass in two places only, as the contracts say: what was typed, and mistakes that a person asked to read.

import { z } from 'zod';
import { invoke } from '../contracts/contract.ts';
import { toFindSchema } from './decision.ts';
import type { Reading } from '../options/reading.ts';
import type { Task } from './run-events.ts';
import { resultLanguages } from '../words/result-numbers.ts';
import { runIdSchema } from './run-record.ts';
import { shownAnswerSchema } from './written.ts';
import { studyIdSchema } from '../study/study-record.ts';

const count = z.int().nonnegative();
const label = z.string();

/** Whose model: that of a run, or of a study that has combined a round. */
export const triedModelSchema = z.object({
  id: z.union([runIdSchema, studyIdSchema]),
  from: z.enum(['run', 'study']).default('run'),
});
export type TriedModel = z.infer<typeof triedModelSchema>;

/** Characters of one text. */
export const mostTyped = 20_000;
const typedCaseSchema = triedModelSchema.extend({
  text: z.string().max(mostTyped),
  pair: z.string().max(mostTyped).nullable(),
});

export type ModelFacts = Reading & { readonly task: Task; readonly labels: readonly string[] };

/** What a model makes of one typed case. Probabilities in the order of `labels`, they add up to 1. */
const tryItSchema = z.object({
  labels: z.array(label),
  /** The base model with an untrained head, as before round 1. */
  base: z.array(z.number()),
  adapter: z.array(z.number()),
  /** The adapter's answer: by its threshold, not always the likeliest. Null for a model that writes. */
  said: label.nullable(),
  /** What each writes, for a run that was trained to answer questions; there are no labels then. */
  answers: z.object({ base: z.string(), adapter: z.string() }).nullable(),
  /** Of a model that gives several labels: from which probability on each is given. They need not add up to 1 then. */
  thresholds: z.array(z.number()).optional(),
  /** Of a model that finds spans: in UTF-16 units of the text that was typed. */
  spans: z.array(z.object({ start: count, end: count, label, probability: z.number() })).optional(),
  /** Where in a long text the answer was decided; empty for one that is read at once. */
  passage: z.string(),
  tokens: count,
  isTruncated: z.boolean(),
});
export type TryItResult = z.infer<typeof tryItSchema>;

/** Which words of a typed case decided its likeliest answer, against the next likeliest. */
const decidingWordsSchema = z.object({
  answer: label,
  against: label,
  /** Of each text, in their order. `share`: from 1, the word that decided most, through 0 to −1, against the answer. */
  texts: z.array(z.array(z.object({ text: z.string(), share: z.number() }))),
});
export type DecidingWords = z.infer<typeof decidingWordsSchema>;

export const mostMistakes = 50;
/** Longer texts are cut where they are shown. */
export const mostMistakeLetters = 3000;

/** Test rows that the model got wrong, the ones it was surest of first. */
const mistakesSchema = z.object({
  examples: count,
  wrong: count,
  rows: z
    .array(
      z.object({
        truth: label,
        said: label,
        sure: z.number(),
        text: z.string(),
        pair: z.string().nullable(),
        isCut: z.boolean(),
      }),
    )
    .max(mostMistakes),
  /** Of a model that writes, in place of `rows`: some of its answers beside the expected ones. */
  written: z.array(shownAnswerSchema).max(mostMistakes).readonly().optional(),
});
export type Mistakes = z.infer<typeof mistakesSchema>;

/** The page for colleagues of a run or a study: `title` as the app calls it. */
export const pageRequestSchema = z.object({ title: z.string().min(1).max(300), language: z.enum(resultLanguages) });
export type PageRequest = z.infer<typeof pageRequestSchema>;

/** Of the report; left out: English. */
export const reportRequestSchema = pageRequestSchema.pick({ language: true }).partial();

/** The calls that both contracts hold as they are. */
export const tryingCalls = {
  tryIt: invoke(typedCaseSchema, tryItSchema),
  /** Null where the words cannot be told apart from the answer. */
  decidingWords: invoke(typedCaseSchema, decidingWordsSchema.nullable()),
  /** Of the test rows: masked texts of patients pass here, for a person who asked to read them. Logged as a count. */
  mistakes: invoke(triedModelSchema, mistakesSchema),
  /** To find so many of 100 cases; null: back to what training chose. The run or study tells its new result by itself. */
  moveThreshold: invoke(
    triedModelSchema.extend({ find: toFindSchema.nullable() }),
    z.object({ threshold: z.number() }),
  ),
  stopTrying: invoke(z.void(), z.void()),
} as const;
