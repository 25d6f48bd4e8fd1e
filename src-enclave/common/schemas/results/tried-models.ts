// Schemas and calls for trying out a trained model: predicting one typed text, attributing the prediction to words, and listing its test
// errors. The only texts that cross a process boundary here are what the user typed and the errors that they asked to read.

import { z } from 'zod';
import { invoke } from '../../ipc/contract.ts';
import { permissionSchema } from '../datasets/records.ts';
import { targetSensitivitySchema } from './decision.ts';
import { filledFormSchema } from './filled-form.ts';
import type { Reading } from '../../options/reading.ts';
import type { Task } from './run-events.ts';
import { resultLanguages } from '../../i18n/result-numbers.ts';
import { runIdSchema } from './run-record.ts';
import { checkedResponseSchema, shownAnswerSchema } from './generation-metrics.ts';
import { studyIdSchema } from '../study/study-record.ts';
import { datasetIdSchema } from '../datasets/dataset.ts';
import { modelComparisonSchema } from '../datasets/dataset-table.ts';

const count = z.int().nonnegative();
const label = z.string();

/** Identifies a trained model: that of a run, or that of a study that has completed at least one round. */
export const triedModelSchema = z.object({
  id: z.union([runIdSchema, studyIdSchema]),
  from: z.enum(['run', 'study']).default('run'),
});
export type TriedModel = z.infer<typeof triedModelSchema>;

/** The maximum number of characters in one typed text. */
export const maxTypedCharacters = 20_000;
const typedCaseSchema = triedModelSchema.extend({
  text: z.string().max(maxTypedCharacters),
  pair: z.string().max(maxTypedCharacters).nullable(),
});

export type ModelFacts = Reading & { readonly task: Task; readonly labels: readonly string[] };

/** The way in which one text differs from the training texts. */
const unlikenessSchema = z.enum(['shorter', 'longer', 'wording', 'language']);
export type Unlikeness = z.infer<typeof unlikenessSchema>;

/** A model's output for one typed input. The probabilities are in the order of `labels` and add up to 1. */
const tryItSchema = z.object({
  labels: z.array(label),
  adapter: z.array(z.number()),
  /** The adapter's predicted label. It follows the threshold, so it is not always the most probable one. Null for a generative model. */
  said: label.nullable(),
  /** The responses of the base model and the adapter, for a generative model. There are no labels in that case. The rest is about the adapter's. */
  answers: z
    .object({
      base: z.string(),
      adapter: z.string(),
      checked: checkedResponseSchema.optional(),
      isRedrafted: z.literal(true).optional(),
    })
    .nullable(),
  /** The positive label of a binary classifier, and the probability from which it is predicted. */
  finding: z.object({ label, threshold: z.number() }).optional(),
  /** The threshold of each label of a multi-label model, whose probabilities need not add up to 1. */
  thresholds: z.array(z.number()).optional(),
  /** The spans that the model found, if it finds spans. Offsets are UTF-16 code units in the typed text. */
  spans: z.array(z.object({ start: count, end: count, label, probability: z.number() })).optional(),
  /** The form that the model filled, if it fills forms. */
  filled: filledFormSchema.optional(),
  /** The passage of a long text that decided the prediction. Empty if the text was read as one sequence. */
  passage: z.string(),
  tokens: count,
  isTruncated: z.boolean(),
  unlikeTraining: unlikenessSchema.optional(),
  isUnredactable: z.literal(true).optional(),
});
export type TryItResult = z.infer<typeof tryItSchema>;

/** The attribution of a prediction to the input's words, for the most probable label (`answer`) against the runner-up (`against`). */
const decidingWordsSchema = z.object({
  answer: label,
  against: label,
  /** The words of each input text, in order. `share` ranges from 1 (the most decisive word) to −1 (evidence against the prediction). */
  texts: z.array(z.array(z.object({ text: z.string(), share: z.number() }))),
});
export type DecidingWords = z.infer<typeof decidingWordsSchema>;

export const maxMistakes = 50;
/** The maximum number of characters shown of a misclassified text. */
export const maxMistakeCharacters = 3000;

/** The test rows that the model misclassified, most confident errors first. */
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
    .max(maxMistakes),
  /** For a generative model, this replaces `rows` with some of its responses and the reference responses. */
  written: z.array(shownAnswerSchema).max(maxMistakes).readonly().optional(),
});
export type Mistakes = z.infer<typeof mistakesSchema>;

/** Requests the summary page of a run or study for colleagues. `title` is its name in the app. */
export const pageRequestSchema = z.object({ title: z.string().min(1).max(300), language: z.enum(resultLanguages) });
export type PageRequest = z.infer<typeof pageRequestSchema>;

/** Requests the report. The language defaults to English. */
export const reportRequestSchema = pageRequestSchema.pick({ language: true }).partial();

/** The registered dataset that a model was trained on. */
const restSchema = z.object({
  dataset: z.string(),
  title: z.string(),
  /** True if a model chose rows for labelling, so that the labelled rows are not a random sample. */
  isActivelySampled: z.boolean(),
});

/** The calls that the app contract and the enclave contract share unchanged. */
export const tryingCalls = {
  tryIt: invoke(typedCaseSchema, tryItSchema),
  /** Returns null if the prediction cannot be attributed to individual words. */
  decidingWords: invoke(typedCaseSchema, decidingWordsSchema.nullable()),
  /** Returns errors on the test set, at the user's request. They contain redacted patient text; the audit log records a count. */
  mistakes: invoke(triedModelSchema, mistakesSchema),
  /**
   * Moves the threshold to `threshold`, which must be one of the result's `choices`, or else to a sensitivity of `find` per cent. It is
   * reset if both are missing. The run or study announces its new result.
   */
  moveThreshold: invoke(
    triedModelSchema.extend({ find: targetSensitivitySchema.nullable(), threshold: z.number().optional() }),
    z.object({ threshold: z.number() }),
  ),
  /** Returns null unless the model can fill its dataset's table with predictions. */
  rest: invoke(triedModelSchema, restSchema.nullable()),
  /** Scores this model and the dataset's model in use on the same rows. */
  compare: invoke(triedModelSchema.extend({ dataset: datasetIdSchema }), modelComparisonSchema),
  /** Turns a finished test run into a permanent model if a study may use its dataset. Returns that permission, or the refusal. */
  keepTestRun: invoke(z.object({ id: runIdSchema }), permissionSchema),
  stopTrying: invoke(z.void(), z.void()),
} as const;
