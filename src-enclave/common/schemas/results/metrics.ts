// The schema of a model's evaluation metrics, which hold only counts and scores. Keys may be added but never changed, because scripts and
// stored runs depend on them. An optional figure that is absent does not apply or was not measured, and nothing is claimed about it.

import { z } from 'zod';
import { operatingPointSchema, targetSensitivitySchema } from './decision.ts';
import { exactCurvesSchema } from './exact-curves.ts';
import {
  decodingSchema,
  trivialResponsesSchema,
  unsupportedCountsSchema,
  writtenScoresSchema,
} from './generation-metrics.ts';
import { fineTuningSchema, keptModelSchema, keptRoundSchema } from './kept-model.ts';
import { leakageSchema } from './leakage.ts';

const count = z.int().nonnegative();
/** A number of rows. It may be fractional in a mean over hospitals. */
const rows = z.number().nonnegative();

export const intervalSchema = z.object({ low: z.number(), high: z.number() });
const designEffect = z.number().min(1);

/** A proportion with its 95% Wilson interval. Null if the denominator is zero. */
const estimateSchema = z.object({ value: z.number(), low: z.number(), high: z.number() }).nullable();

/**
 * The metrics for the positive label of a binary task. `cases` counts the positive rows, `others` the negative rows, `found` the true
 * positives and `falseAlarms` the false positives.
 */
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
  /** The factors by which several rows of one patient raise the variance of each proportion. Absent if no patient has several. */
  designEffects: z
    .object({ sensitivity: designEffect, specificity: designEffect, ppv: designEffect, npv: designEffect })
    .optional(),
  /** The decision threshold. This field and those after it are absent if only a confusion matrix is known. */
  threshold: z.number().optional(),
  movedToFind: targetSensitivitySchema.optional(),
  /** The threshold, if a user chose it directly instead of through a target sensitivity. */
  movedTo: z.number().optional(),
  averagePrecision: z.number().optional(),
  /** `roc` is the sensitivity at false positive rates of 0% to 100%. `precisionRecall` is the PPV at sensitivities of 0% to 100%. */
  curves: z
    .object({ roc: z.array(z.number()), precisionRecall: z.array(z.number()), exact: exactCurvesSchema.optional() })
    .optional(),
  /** The selectable thresholds, with their results on these rows and on the held-out rows. `cases` and `others` count the held-out rows. */
  choices: z
    .object({
      cases: count,
      others: count,
      points: z.array(operatingPointSchema.extend({ heldOut: operatingPointSchema.omit({ threshold: true }) })),
    })
    .optional(),
});
export type CaseFigures = z.infer<typeof caseFiguresSchema>;

/** The metrics for one label of a multi-label task: positives (`cases`), true positives (`found`) and false positives (`falseAlarms`). */
const labelFiguresSchema = z.object({
  label: z.string(),
  cases: count,
  found: count,
  falseAlarms: count,
  f1: z.number(),
  /** The label is predicted if its probability is at least this value. */
  threshold: z.number().optional(),
});
export type LabelFigures = z.infer<typeof labelFiguresSchema>;

/**
 * The results of structured extraction, as numbers of letters. `right` includes a correct "not stated". A value is `missed` if the letter
 * states one and none was given, and `invented` in the opposite case.
 */
const formFiguresSchema = z.object({
  /** Set if the baseline is the linear extractor. Otherwise it is the keyword rule. */
  baseline: z.literal('linear').optional(),
  /** The numbers of forms in which every field is right, for the model and for its baseline. */
  right: rows,
  baselineRight: rows,
  /** The design effect of the share of right forms. The intervals of single fields use it too. */
  designEffect: designEffect.optional(),
  /** The number of values that are marked for review, and the number of wrong values among the others. */
  toReview: rows,
  wrongUnmarked: rows,
  /** The number of fields that the totals above include, but that `fields` leaves out for their small counts. */
  suppressedFields: z.int().nonnegative().optional(),
  fields: z.array(
    z.object({
      name: z.string(),
      /** The largest difference at which a number counts as right. */
      tolerance: z.number().optional(),
      stated: rows,
      right: rows,
      missed: rows,
      invented: rows,
      baselineRight: rows,
    }),
  ),
});
export type FormFigures = z.infer<typeof formFiguresSchema>;

/** The metrics that classifiers are compared by. `f1` is the F1 score of the positive label. */
const measureSchema = z.enum(['accuracy', 'f1', 'macroF1', 'microF1']);
export type Measure = z.infer<typeof measureSchema>;
/** Two models are compared by AUROC if F1 would mislead (./fair-comparison.ts). */
export type ComparedMeasure = Measure | 'auroc';

/** How the checkpoint after an epoch did on the validation set. `score` is the value of `measure`. */
export const epochScoreSchema = z.object({
  epoch: z.int().positive(),
  measure: z.enum([...measureSchema.options, 'loss']),
  score: z.number(),
  loss: z.number(),
});
export type EpochScore = z.infer<typeof epochScoreSchema>;

/** A paired comparison with another model on the same rows: that model's `score`, and the main model's advantage with a 95% interval. */
const pairedSchema = z.object({
  measure: measureSchema,
  score: z.number(),
  difference: z.number(),
  low: z.number(),
  high: z.number(),
});
export type Paired = z.infer<typeof pairedSchema>;

const pairedAurocSchema = pairedSchema.omit({ measure: true });
export type PairedAuroc = z.infer<typeof pairedAurocSchema>;

/** The results of a simpler model on the same rows as the main model. */
const comparedSchema = z.object({
  accuracy: z.number().optional(),
  microF1: z.number().optional(),
  macroF1: z.number(),
  auroc: z.number().nullable(),
  aurocInterval: intervalSchema.optional(),
  designEffect: designEffect.optional(),
  finding: caseFiguresSchema.optional(),
  paired: pairedSchema,
  pairedAuroc: pairedAurocSchema.optional(),
});

export const metricsSchema = z.object({
  examples: z.int().nonnegative(),
  /** The number of patients that the rows belong to. Absent without patient IDs. */
  patients: count.optional(),
  /** The factor by which several rows of one patient raise the variance of the accuracy. */
  designEffect: designEffect.optional(),
  loss: z.number(),
  accuracy: z.number().optional(),
  /** The majority-class baseline: the accuracy or micro-F1 of always predicting these rows' most common label. */
  commonest: z.number().optional(),
  macroF1: z.number().optional(),
  /** The micro-averaged F1 over all true and predicted labels, if a text can have several. Its interval is a 95% interval. */
  microF1: z.number().optional(),
  microF1Interval: intervalSchema.optional(),
  microPrecision: z.number().optional(),
  microRecall: z.number().optional(),
  byLabel: z.array(labelFiguresSchema).optional(),
  form: formFiguresSchema.optional(),
  /** For spans: the F1 score when a predicted span that overlaps the true one counts as correct. */
  overlapF1: z.number().optional(),
  matthews: z.number().optional(),
  auroc: z.number().nullable().optional(),
  /** The 95% interval of a binary task's AUROC. */
  aurocInterval: intervalSchema.optional(),
  expectedCalibrationError: z.number().optional(),
  brier: z.number().optional(),
  /** The predictions with at least 90% confidence: their number, how many were right, and their mean confidence. */
  sure: z.object({ examples: z.int().nonnegative(), right: z.int().nonnegative(), mean: z.number() }).optional(),
  /** The results for each group of rows, if the data has a group column. Small groups are left out. */
  groups: z
    .array(
      z.object({
        group: z.string(),
        examples: z.int().positive(),
        right: count,
        designEffect: designEffect.optional(),
        finding: caseFiguresSchema.optional(),
      }),
    )
    .optional(),
  /** The most frequently predicted label, and the number of rows that it was predicted for. */
  mostGiven: z.object({ label: z.string(), examples: count }).optional(),
  finding: caseFiguresSchema.optional(),
  /** The model that training kept, and why. Only a training's final test can have them. */
  keptModel: keptModelSchema.optional(),
  fineTuning: fineTuningSchema.optional(),
  keptRound: keptRoundSchema,
  /** The linear stage on the same rows, at its own threshold. It is present even if it is the kept model. */
  linearStage: comparedSchema.optional(),
  /** The fine-tuned adapter without word features, if a run discarded it. It is tested on the test set, even with cross-validation. */
  discardedAdapter: comparedSchema.optional(),
  /** The word-count baseline (TF-IDF and logistic regression), trained and tested on the same rows as the model. */
  baseline: comparedSchema
    // The `--json` output writes a withheld baseline with null figures.
    .or(z.object({ macroF1: z.null() }).transform((): undefined => {}))
    .optional(),
  /** The search for the keywords of the labels' descriptions, tested on the same rows as the model. */
  keywordSearch: comparedSchema.optional(),
  /** The reason why a classifier has no `baseline`. */
  baselineWithheld: z.literal('differential-privacy').optional(),
  /** The number of cross-validation folds. The metrics then cover all rows, each predicted by the model that did not train on it. */
  folds: z.int().min(2).optional(),
  /** The overlap of these rows with the training set. Absent if none was found, or if the training rows are not known. */
  leakage: leakageSchema.optional(),
  /** The fraction of these rows' tokens that truncation cut off. Absent if nothing was truncated. */
  unread: z.number().min(0).max(1).optional(),
  perplexity: z.number().optional(),
  /**
   * For a local-only model: the number of rows on which only this model was right, and on which only the federated model was. In a mean
   * over hospitals these are means too. `paired` is present unless those counts determine it.
   */
  besideShared: z
    .object({
      onlyThis: rows,
      onlyShared: rows,
      paired: pairedSchema.optional(),
      pairedAuroc: pairedAurocSchema.optional(),
      /** In a simulation: the comparison with the test rows weighted by how common their labels are at this hospital. */
      onOwnLabels: pairedSchema.optional(),
      /** In a mean over hospitals, the lowest `paired.score`. */
      lowestScore: z.number().optional(),
    })
    .optional(),
  /** The perplexity of this model and of the initial model on a subset of these rows. */
  besideUntrained: z.object({ trained: z.number(), untrained: z.number() }).optional(),
  /** The number of responses that were generated and compared with the reference responses. */
  answers: z.int().nonnegative().optional(),
  ...writtenScoresSchema.partial().shape,
  rouge1Interval: intervalSchema.optional(),
  /** How the responses were generated. It is absent if that was `plain`, and in counts over hospitals. */
  decoding: decodingSchema.optional(),
  /** The scores of responses that need no model. Absent for plain text. */
  trivialResponses: trivialResponsesSchema.optional(),
  /** The generation scores of the initial model on the same rows. */
  untrained: writtenScoresSchema.optional(),
  unsupportedInWanted: unsupportedCountsSchema.optional(),
});
export type Metrics = z.infer<typeof metricsSchema>;

/** A confusion matrix. Rows are true labels and columns are predicted labels, in the order of `labels`. */
export const confusionSchema = z.object({
  labels: z.array(z.string()),
  counts: z.array(z.array(z.int().nonnegative())),
});
export type Confusion = z.infer<typeof confusionSchema>;
