// Turns a plan of schema 1, which releases up to 0.5.0 wrote, into today's. That schema spread a part of the recipe over four sections,
// under other names, and left the rest to the run's options.json.

import { z } from 'zod';
import { sentencePoolingSchema } from '../common/options/pooling.ts';
import { readingFields, readingOf } from '../common/options/reading.ts';
import { adapterOptions } from '../common/options/table.ts';
import { headStepsSchema, recipeSchema, splitSchema, type Recipe } from '../common/schemas/recipe.ts';
import { planSchema, type RunPlan } from '../common/schemas/results/run-plan.ts';
import { aggregationSchema } from '../common/wire/aggregation-rule.ts';
import { linearTermsSchema } from '../common/wire/linear-sums.ts';
import { minOtherRowsSchema } from '../common/wire/masked-steps.ts';

const recipeFields = z.object(recipeSchema.shape);
const { data, adapter, federation } = planSchema.shape;

const formerPlanSchema = planSchema.omit({ recipe: true, maxGradientNorm: true }).extend({
  schema: z.literal(1),
  seed: z.int().nonnegative(),
  data: data.extend({ ...recipeFields.pick({ task: true, labels: true }).shape, ...readingFields }),
  adapter: adapter.omit({ modules: true }).extend({
    ...recipeFields.pick({ dropout: true, dora: true, biases: true, sparse: true, describedLabels: true }).shape,
    kind: recipeSchema.shape.adapter,
    rank: z.int().nullable(),
    alpha: z.number().nullable(),
    targets: z.array(z.string()),
    rslora: z.boolean().default(false),
    virtualTokens: z.int().nullable(),
    projection: z.boolean().default(false),
  }),
  training: recipeFields
    .pick({
      epochs: true,
      learningRate: true,
      headLearningRate: true,
      rateFactor: true,
      warmup: true,
      warmupFraction: true,
      decoding: true,
      tuningPolicy: true,
      keepsBestRound: true,
    })
    .extend({
      batchSize: z.int(),
      weightDecay: z.number(),
      maxGradientNorm: z.number(),
      restarts: recipeSchema.shape.restarts.default(null),
      headFirst: recipeSchema.shape.headFirst.default(null),
      isLengthOpen: z.literal(true).optional(),
      folds: planSchema.shape.folds,
      cut: z.int().default(0),
    }),
  federation: federation
    .unwrap()
    .extend({
      rounds: z.int(),
      aggregation: aggregationSchema,
      together: z.literal('steps').optional(),
      headSteps: headStepsSchema.optional(),
      minOtherRows: minOtherRowsSchema,
      isCompressed: z.literal(true).optional(),
      linear: linearTermsSchema.optional(),
      split: splitSchema.optional(),
    })
    .nullable(),
});
type FormerPlan = z.infer<typeof formerPlanSchema>;

/** The settings that only options.json has, or that the plan has in another form. */
const formerOptionsSchema = recipeFields
  .pick({ rank: true, alpha: true, dropout: true, targets: true, virtualTokens: true, batch: true })
  .partial()
  .extend({
    readsMean: z.boolean().optional(),
    pooling: z.union([sentencePoolingSchema, z.literal('auto')]).nullish(),
    dpSgd: recipeSchema.shape.dpSgd.nullable(),
    open: z.array(z.string()).default([]),
  });

function federationOf({ federation: stored, training }: FormerPlan): Recipe['federation'] {
  if (stored === null) return null;
  const { rounds, aggregation, together, split, linear, headSteps, minOtherRows } = stored;
  if (split) return { mode: 'split', rounds, aggregation };
  const common = { rounds, aggregation, ...(linear && { linear }) };
  if (together === undefined) return { mode: 'rounds', ...common };
  const fitted = training.isLengthOpen ? (['epochs'] as const) : [];
  const steps = { fitted: [...fitted], ...(headSteps && { head: headSteps }), ...(minOtherRows && { minOtherRows }) };
  return { mode: 'steps', ...common, steps };
}

function recipeOf(plan: FormerPlan, options: z.infer<typeof formerOptionsSchema>): Recipe {
  const {
    kind,
    rank,
    alpha,
    dropout,
    targets,
    virtualTokens,
    rslora,
    projection,
    dora,
    biases,
    sparse,
    describedLabels,
  } = plan.adapter;
  const {
    batchSize,
    weightDecay,
    cut,
    maxGradientNorm: _norm,
    isLengthOpen: _open,
    folds: _folds,
    ...training
  } = plan.training;
  const { privacy, federation: simulated } = plan;
  const { readsMean, pooling, dpSgd, open } = options;
  const usualRank = adapterOptions.rank.default;
  const named = targets.length === 0 ? [...adapterOptions.targets.default] : targets;
  return {
    task: plan.data.task,
    labels: plan.data.labels,
    ...readingOf(plan.data),
    adapter: kind,
    rank: options.rank ?? rank ?? usualRank,
    alpha: options.alpha ?? alpha ?? 2 * usualRank,
    dropout: options.dropout ?? dropout,
    targets: options.targets ?? (targets.includes('all-linear') ? 'all' : named),
    virtualTokens: options.virtualTokens ?? virtualTokens ?? adapterOptions.virtualTokens.default,
    rslora,
    projection,
    ...(dora && { dora }),
    ...(biases && { biases }),
    ...(sparse && { sparse }),
    ...(describedLabels && { describedLabels }),
    ...training,
    // With DP-SGD, the plan has the expected size of a random batch instead.
    batch: options.batch ?? batchSize,
    ...(weightDecay > 0 && { weightDecay }),
    frozenLayers: cut,
    seed: plan.seed,
    ...(readsMean && { readsMean }),
    ...(pooling && pooling !== 'auto' && { pooling }),
    ...(privacy && { privacy: { epsilon: privacy.epsilon, delta: privacy.delta } }),
    ...(dpSgd && { dpSgd }),
    ...(privacy && simulated && open.includes('batch') && { hasSmallerBatches: true }),
    ...(simulated?.isCompressed && { isCompressed: true }),
    ...(simulated?.split && { split: simulated.split }),
    federation: federationOf(plan),
  };
}

/**
 * Parses the plan that any release stored.
 * @param options The run's options.json. Without it, the recipe is enough to describe the run, but not to continue it.
 * @throws ZodError.
 */
export function migratePlan(stored: unknown, options: unknown = {}): RunPlan {
  const plan = z.discriminatedUnion('schema', [planSchema, formerPlanSchema]).parse(stored);
  if (plan.schema === 2) return plan;
  const { maxGradientNorm, folds } = plan.training;
  // Parsing drops the fields that have moved into the recipe.
  return planSchema.parse({
    ...plan,
    schema: 2,
    recipe: recipeOf(plan, formerOptionsSchema.parse(options)),
    adapter: { ...plan.adapter, modules: plan.adapter.targets },
    maxGradientNorm,
    ...(folds !== undefined && { folds }),
  });
}
