// The results of summing the hospitals' counts, as the server reports them: the totals, and the metrics derived from them.

import { z } from 'zod';
import { sentence, type Sentence } from '../../i18n/message.ts';
import { intervalSchema, metricsSchema } from '../results/metrics.ts';
import { countTopics } from './count-terms.ts';
import type { LinearTerms } from '../../wire/linear-sums.ts';

/** A count that is null if it is too small to be shown. */
const shown = z.int().nonnegative().nullable();
const partSchema = z.object({ rows: shown, byLabel: z.array(shown) });

const feasibilitySchema = z.object({
  /** The counts of the training rows, including the validation set. */
  training: partSchema,
  test: partSchema,
  /** The number of people in the training rows. */
  people: shown,
  /** True if all counts were rounded because one was small and could otherwise be inferred from the rest. */
  isRounded: z.boolean(),
});
export type Feasibility = z.infer<typeof feasibilitySchema>;

const figuresSchema = metricsSchema.partial({ loss: true }).extend({
  /** The weighted mean of the hospitals' own AUROCs. With two labels it has an `interval`, and other models have the study model's `lead`. */
  withinHospitals: z
    .object({
      auroc: z.number(),
      interval: intervalSchema.optional(),
      lead: intervalSchema.extend({ difference: z.number() }).optional(),
    })
    .optional(),
  /** The bounds of the number of test rows that were left out for overlapping with training rows, and whether all hospitals checked that. */
  leftOut: z.object({ min: z.number(), max: z.number(), isChecked: z.boolean() }).optional(),
  /** The figures that are left out, because the grouping of scores has made them meaningless. */
  withheld: z.array(z.enum(['auroc', 'calibration'])).optional(),
  /** How far the AUROC of the unbinned scores may be from `auroc`. It is an estimate if the scores were grouped, and otherwise a bound. */
  aurocError: z.number().optional(),
  /** The calibration of a binary task, in ten bins of the positive label's probability. Bins with few rows are left out. */
  calibration: z.array(z.object({ rows: z.number(), predicted: z.number(), observed: z.number() })).optional(),
});
export type Figures = z.infer<typeof figuresSchema>;

/** The models that are tested on the same rows, in the order of their counts. `linear` is last, because only some terms have it. */
export const contenders = ['model', 'tuned', 'baseline', 'alone', 'linear'] as const;
export type Contender = (typeof contenders)[number];

/** The order in which the other models are shown after the study's model. */
export const otherContenders = ['tuned', 'linear', 'baseline', 'alone'] as const;

/** True if the terms list the linear stage among the models whose test results are counted. */
export const countsLinearStage = (linear: Pick<LinearTerms, 'revision' | 'isFinal'> | undefined): boolean =>
  linear?.revision !== undefined && linear.isFinal !== true;

const pooledSchema = z.object({
  /** The study's model exactly as the study office receives it. */
  model: figuresSchema,
  /** The study's model with the calibration and thresholds that each hospital fitted for itself. */
  tuned: figuresSchema.optional(),
  /** Each hospital's word-count baseline or, for text generation, the model before training. */
  baseline: figuresSchema.optional(),
  /** Each hospital's local-only model. */
  alone: figuresSchema.optional(),
  /** The linear stage, if a fine-tuned model has replaced it. */
  linear: figuresSchema.optional(),
});
export type Pooled = z.infer<typeof pooledSchema>;

const names = z.array(z.string());

export const countViewSchema = z.object({
  topic: z.enum(countTopics),
  /** `later` means that there is no model to test yet. */
  state: z.enum(['later', 'open', 'done', 'too-few']),
  fewest: z.int().nonnegative(),
  awaited: names,
  /** When the sum goes ahead without the hospitals that are still awaited. */
  deadline: z.iso.datetime().nullable(),
  /** The hospitals that are in the sum. */
  hospitals: names,
  /** Present if there is no sum because these hospitals had left the study. */
  left: names.optional(),
  feasibility: feasibilitySchema.optional(),
  /** For the feasibility counts: the study office's decision on whether to train. */
  training: z.enum(['held', 'begun', 'called-off']).optional(),
  pooled: pooledSchema.optional(),
  /** The results of individual hospitals, which only the study office receives. */
  byHospital: z.array(z.object({ hospital: z.string(), pooled: pooledSchema })),
});
export type CountView = z.infer<typeof countViewSchema>;

/** Returns a sentence on the status of a count, without any figures. */
export function countStatus({ topic, state, awaited, training, left }: CountView): Sentence {
  if (training === 'called-off') return sentence('counts.calledOff');
  if (state === 'open')
    return sentence(awaited.length === 0 ? 'counts.adding' : `counts.waits.${topic}`, { names: awaited });
  if (training === 'held') return sentence('counts.held');
  if (state === 'too-few' && left !== undefined) return sentence('counts.departed', { names: left });
  return sentence(state === 'later' || state === 'done' ? `counts.${state}` : 'counts.tooFew');
}

/**
 * Returns the first collection of counts, such as feasibility or test results, that is still waiting for hospitals or for the study
 * office's decision.
 */
export const pendingCount = (counts: readonly CountView[] = []): CountView | undefined =>
  counts.find(({ state, training }) => state === 'open' || training === 'held');

/**
 * Returns the collection of counts that a hospital is waiting for. A hospital that only validates also waits for one that has no model to
 * test yet.
 */
export const countAwaited = (counts: readonly CountView[]): CountView | undefined =>
  pendingCount(counts) ?? counts.find(({ state }) => state === 'later');

const shownOrder: readonly CountView['topic'][] = ['results', 'validation', 'feasibility'];

/** Sorts counts for a reader: the pooled test results, the external validation, and then the feasibility counts. */
export const resultsFirst = (counts: readonly CountView[]): readonly CountView[] =>
  counts.toSorted((a, b) => shownOrder.indexOf(a.topic) - shownOrder.indexOf(b.topic));

/** Returns the count that holds a study's main result, or undefined if this computer has received no results. */
export const mainCount = (counts: readonly CountView[]): CountView | undefined =>
  resultsFirst(counts).find(({ pooled, byHospital }) => pooled !== undefined || byHospital.length > 0);

export const isCalledOff = (counts: readonly CountView[] = []): boolean =>
  counts.some(({ training }) => training === 'called-off');
