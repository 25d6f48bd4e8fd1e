// What is measured of a model on some rows. Counts and figures only; keys are added, never changed: scripts and stored runs have them.

import { z } from 'zod';
import { operatingPointSchema, toFindSchema } from './decision.ts';
import { unsupportedCountsSchema, writtenScoresSchema } from './written.ts';

const count = z.int().nonnegative();
/** Of a mean over hospitals a fraction. */
const rows = z.number().nonnegative();

/** A share with Wilson's 95% interval; null where it is a share of nothing. */
const estimateSchema = z.object({ value: z.number(), low: z.number(), high: z.number() }).nullable();

/** Of two labels: how well the one that is looked for is found. Rows that have it are cases. */
const caseFiguresSchema = z.object({
  label: z.string(),
  cases: rows,
  others: rows,
  found: rows,
  falseAlarms: rows,
  sensitivity: estimateSchema,
  specificity: estimateSchema,
  ppv: estimateSchema,
  npv: estimateSchema,
  f1: z.number(),
  /** What follows is absent where only a confusion matrix is known. */
  threshold: z.number().optional(),
  movedToFind: toFindSchema.optional(),
  averagePrecision: z.number().optional(),
  /** Sensitivity at 0 to 100 false alarms in 100 other rows, and PPV at 0 to 100 cases found of 100. */
  curves: z.object({ roc: z.array(z.number()), precisionRecall: z.array(z.number()) }).optional(),
  /** Thresholds that can be chosen, with what each gives here and on the held-out rows, of which `cases` and `others` are. */
  choices: z
    .object({
      cases: count,
      others: count,
      points: z.array(operatingPointSchema.extend({ heldOut: operatingPointSchema.omit({ threshold: true }) })),
    })
    .optional(),
});
export type CaseFigures = z.infer<typeof caseFiguresSchema>;

/** Of one label where a text may have several: how often it was wanted, given rightly and given wrongly. */
const labelFiguresSchema = z.object({
  label: z.string(),
  cases: count,
  found: count,
  falseAlarms: count,
  f1: z.number(),
  /** It is given from this probability on. */
  threshold: z.number().optional(),
});
export type LabelFigures = z.infer<typeof labelFiguresSchema>;

/** What classifiers are compared by; `f1` is that of the finding. */
const measureSchema = z.enum(['accuracy', 'f1', 'macroF1', 'microF1']);
export type Measure = z.infer<typeof measureSchema>;

/** How the checkpoint after an epoch did on the validation set. `score` is the value of `measure`. */
export const epochScoreSchema = z.object({
  epoch: z.int().positive(),
  measure: z.enum([...measureSchema.options, 'loss']),
  score: z.number(),
  loss: z.number(),
});
export type EpochScore = z.infer<typeof epochScoreSchema>;

/** Another model on the same rows: its `score`, and by how much the model of the result is better, with a 95% interval. */
const pairedSchema = z.object({
  measure: measureSchema,
  score: z.number(),
  difference: z.number(),
  low: z.number(),
  high: z.number(),
});
export type Paired = z.infer<typeof pairedSchema>;

export const metricsSchema = z.object({
  examples: z.int().nonnegative(),
  loss: z.number(),
  accuracy: z.number().optional(),
  /** Share of the commonest true answer among these rows: what always giving it would reach, in accuracy or micro-F1. Absent in runs of older versions. */
  commonest: z.number().optional(),
  macroF1: z.number().optional(),
  /** Where a text may have several labels: over all that were wanted and given. The interval is of 95%. */
  microF1: z.number().optional(),
  microF1Interval: z.object({ low: z.number(), high: z.number() }).optional(),
  microPrecision: z.number().optional(),
  microRecall: z.number().optional(),
  byLabel: z.array(labelFiguresSchema).optional(),
  /** Of spans: F1 where one that overlaps the right one counts as found. */
  overlapF1: z.number().optional(),
  matthews: z.number().optional(),
  auroc: z.number().nullable().optional(),
  expectedCalibrationError: z.number().optional(),
  brier: z.number().optional(),
  /** Answers that the model was at least 90% sure of: how many, how many were right, and how sure it was of them on average. */
  sure: z.object({ examples: z.int().nonnegative(), right: z.int().nonnegative(), mean: z.number() }).optional(),
  /** By group of the rows, where the data has one: groups of few rows are left out. */
  groups: z
    .array(z.object({ group: z.string(), examples: z.int().positive(), right: z.int().nonnegative() }))
    .optional(),
  /** The label that was given most, and to how many rows. */
  mostGiven: z.object({ label: z.string(), examples: count }).optional(),
  finding: caseFiguresSchema.optional(),
  /** TF-IDF and logistic regression, trained and tested on the same rows. */
  baseline: z
    .object({
      accuracy: z.number().optional(),
      microF1: z.number().optional(),
      macroF1: z.number(),
      auroc: z.number().nullable(),
      finding: caseFiguresSchema.optional(),
      paired: pairedSchema,
    })
    .optional(),
  /** Cross-validation: the rows are those of all parts, each judged by the one of so many models that did not see it. */
  folds: z.int().min(2).optional(),
  /** Share of these rows' tokens that were cut off and not read; absent where none was. */
  unread: z.number().min(0).max(1).optional(),
  perplexity: z.number().optional(),
  /**
   * Of a model that was trained alone: on how many of these rows only it was right, and on how many only the shared model. Of a mean
   * over hospitals, the means. `paired` is there where they are not compared by accuracy. Absent in runs of older versions.
   */
  besideShared: z.object({ onlyThis: rows, onlyShared: rows, paired: pairedSchema.optional() }).optional(),
  /** Perplexities on some of these rows: of this model, and of the one that training began with. Absent in runs of older versions. */
  besideUntrained: z.object({ trained: z.number(), untrained: z.number() }).optional(),
  /** Answers that were written and compared with the expected ones. */
  answers: z.int().nonnegative().optional(),
  ...writtenScoresSchema.partial().shape,
  /** Of the model that training began with, on the same rows. */
  untrained: writtenScoresSchema.optional(),
  unsupportedInWanted: unsupportedCountsSchema.optional(),
});
export type Metrics = z.infer<typeof metricsSchema>;

/** Rows are true labels, columns predicted ones, in the order of `labels`. */
export const confusionSchema = z.object({
  labels: z.array(z.string()),
  counts: z.array(z.array(z.int().nonnegative())),
});
export type Confusion = z.infer<typeof confusionSchema>;
