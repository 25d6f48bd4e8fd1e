// What is measured of a model on some rows. Counts and figures only; keys are added, never changed: scripts and stored runs have them.

import { z } from 'zod';

export const metricsSchema = z.object({
  examples: z.int().nonnegative(),
  loss: z.number(),
  accuracy: z.number().optional(),
  /** Share of the commonest true answer among these rows: what always giving it would reach. Absent in runs of older versions. */
  commonest: z.number().optional(),
  macroF1: z.number().optional(),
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
  /** Cross-validation: the rows are those of all parts, each judged by the one of so many models that did not see it. */
  folds: z.int().min(2).optional(),
  /** Share of these rows' tokens that were cut off and not read; absent where none was. */
  unread: z.number().min(0).max(1).optional(),
  perplexity: z.number().optional(),
  /**
   * Of a model that was trained alone: on how many of these rows only it was right, and on how many only the shared model. Of a mean
   * over hospitals, the means. Absent in runs of older versions.
   */
  besideShared: z.object({ onlyThis: z.number().nonnegative(), onlyShared: z.number().nonnegative() }).optional(),
  /** Perplexities on some of these rows: of this model, and of the one that training began with. Absent in runs of older versions. */
  besideUntrained: z.object({ trained: z.number(), untrained: z.number() }).optional(),
  /** Answers that were written and compared with the wanted ones: their number and mean scores from 0 to 1. */
  answers: z.int().nonnegative().optional(),
  exactMatch: z.number().optional(),
  rouge1: z.number().optional(),
  rouge2: z.number().optional(),
  rougeL: z.number().optional(),
});
export type Metrics = z.infer<typeof metricsSchema>;

/** Rows are true labels, columns predicted ones, in the order of `labels`. */
export const confusionSchema = z.object({
  labels: z.array(z.string()),
  counts: z.array(z.array(z.int().nonnegative())),
});
export type Confusion = z.infer<typeof confusionSchema>;
