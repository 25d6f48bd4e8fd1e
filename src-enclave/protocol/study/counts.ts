// What came of adding up the counts of hospitals, as the server tells it: sums and the figures that follow from them.

import { z } from 'zod';
import { metricsSchema } from '../results/metrics.ts';
import { countTopics } from './count-terms.ts';

/** Null: too few to be shown. */
const shown = z.int().nonnegative().nullable();
const partSchema = z.object({ rows: shown, byLabel: z.array(shown) });

const feasibilitySchema = z.object({
  /** With the validation rows. */
  training: partSchema,
  test: partSchema,
  /** Behind the rows that are trained on. */
  people: shown,
  /** A count was small, so the others are rounded too: it would follow from them. */
  isRounded: z.boolean(),
});
export type Feasibility = z.infer<typeof feasibilitySchema>;

const figuresSchema = metricsSchema.partial({ loss: true }).extend({
  /** Of two labels: DeLong's, of 95%. */
  aurocInterval: z.object({ low: z.number(), high: z.number() }).optional(),
  /** How far the AUROC of the scores themselves may lie from `auroc`. It is an estimate if the scores were grouped, and else a bound. */
  aurocError: z.number().optional(),
  /** Of two labels, by tenths of the finding's probability; tenths with few rows are left out. */
  calibration: z.array(z.object({ rows: z.number(), predicted: z.number(), observed: z.number() })).optional(),
});
export type Figures = z.infer<typeof figuresSchema>;

/** What is tested on the same rows. */
export const contenders = ['model', 'tuned', 'baseline', 'alone'] as const;
export type Contender = (typeof contenders)[number];

const pooledSchema = z.object({
  /** As the office has it. */
  model: figuresSchema,
  /** With the calibration and thresholds that each hospital has fitted for itself. */
  tuned: figuresSchema.optional(),
  /** Each hospital's word counts; where text is written, the model before training. */
  baseline: figuresSchema.optional(),
  /** Each hospital's model of its own rows. */
  alone: figuresSchema.optional(),
});
export type Pooled = z.infer<typeof pooledSchema>;

const names = z.array(z.string());

export const countViewSchema = z.object({
  topic: z.enum(countTopics),
  /** `later`: there is no model to test yet. */
  state: z.enum(['later', 'open', 'done', 'too-few']),
  fewest: z.int().nonnegative(),
  awaited: names,
  /** It goes on without them then. */
  deadline: z.iso.datetime().nullable(),
  /** Who is in the sum. */
  hospitals: names,
  feasibility: feasibilitySchema.optional(),
  /** With the feasibility: what the office has decided. */
  training: z.enum(['held', 'begun', 'called-off']).optional(),
  pooled: pooledSchema.optional(),
  /** For the office alone. */
  byHospital: z.array(z.object({ hospital: z.string(), pooled: pooledSchema })),
});
export type CountView = z.infer<typeof countViewSchema>;

/** The first that hospitals or the office wait for. */
export const pendingCount = (counts: readonly CountView[] = []): CountView | undefined =>
  counts.find(({ state, training }) => state === 'open' || training === 'held');

/** By a hospital: a validator waits for the model, too. */
export const countAwaited = (counts: readonly CountView[]): CountView | undefined =>
  pendingCount(counts) ?? counts.find(({ state }) => state === 'later');

export const isCalledOff = (counts: readonly CountView[] = []): boolean =>
  counts.some(({ training }) => training === 'called-off');
