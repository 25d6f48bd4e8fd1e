// Turns the terms of schema 1, which releases up to 0.5.0 wrote, into today's. Terms are signed and hashed, so they are never rewritten:
// the result carries the original. Schema 1 spread the recipe over the terms, and did not record its release, so only its fields tell that.

import { z } from 'zod';
import { recipeFields } from '../common/options/recorded.ts';
import {
  headStepsSchema,
  scheduleOfSplit,
  trainingNumberSchema,
  type FederationRecipe,
} from '../common/schemas/recipe.ts';
import {
  steppingSchema,
  studyRecipeSchema,
  termFieldsSchema,
  type StudyRecipe,
  type StudyTerms,
} from '../common/schemas/study/stored-terms.ts';
import { supports } from '../common/schemas/tasks/index.ts';
import { aggregationSchema } from '../common/wire/aggregation-rule.ts';
import { linearTermsSchema } from '../common/wire/linear-sums.ts';
import { minOtherRowsSchema } from '../common/wire/masked-steps.ts';

const formerRecipeSchema = studyRecipeSchema
  .omit({ warmupFraction: true, rateFactor: true, frozenLayers: true, restarts: true, federation: true })
  .extend({
    epochs: recipeFields.epochs,
    keptLayers: z.int().min(1).max(1000).optional(),
    /** Only split studies have it. */
    headFirst: z.literal(true).optional(),
  });

const formerStepsSchema = steppingSchema.extend({
  minOtherRows: minOtherRowsSchema,
  /** The epochs of all rounds together. */
  passes: z.int().min(1).max(1_000_000),
  fitted: z.array(trainingNumberSchema),
  restarts: z.int().min(1).max(10).optional(),
  head: headStepsSchema.optional(),
  linear: linearTermsSchema.optional(),
});

export const formerTermsSchema = termFieldsSchema.omit({ stepping: true }).extend({
  schema: z.literal(1),
  recipe: formerRecipeSchema,
  rounds: z.int().min(1).max(1000),
  aggregation: aggregationSchema,
  /** Present for synchronous training. */
  steps: formerStepsSchema.optional(),
  /** The linear stage of training in rounds. */
  linear: linearTermsSchema.optional(),
});
type FormerTerms = z.infer<typeof formerTermsSchema>;

/** A simulation stores terms too, but it is a run on one computer, and no hospital has approved them. */
const isOfSimulation = ({ id, isSimulated }: FormerTerms): boolean => isSimulated && id === 'simulation';

/** Returns true for a study that a release before 0.5.0 created, unless release 0.5.0 would have written the same terms. */
function isRetired(terms: FormerTerms): boolean {
  const { release, recipe, steps, linear, counts, channel, waitsForPads } = terms;
  if (release !== undefined || isOfSimulation(terms)) return false;
  if (channel === 'pad' && !waitsForPads) return true;
  if (counts && !counts.hidesSmallCounts) return true;
  if (counts?.given) return !counts.countsUnits;
  if (recipe.tuningPolicy === undefined) return !steps?.linear?.readsStatements;
  if (!supports(recipe.task, 'head-first')) return recipe.tuningPolicy === 3;
  return (steps ?? linear) !== undefined && !recipe.isCompressed;
}

function federationOf({ recipe, rounds, aggregation, steps, linear }: FormerTerms): FederationRecipe {
  if (recipe.split) return { mode: 'split', rounds, aggregation };
  if (!steps) return { mode: 'rounds', rounds, aggregation, ...(linear && { linear }) };
  const { fitted, head, minOtherRows } = steps;
  return {
    mode: 'steps',
    rounds,
    aggregation,
    ...(steps.linear && { linear: steps.linear }),
    steps: { fitted: [...new Set(fitted)], ...(head && { head }), ...(minOtherRows && { minOtherRows }) },
  };
}

/** The terms stated a warm-up only if the user chose one. Classifiers and DP-SGD had none in rounds. */
function warmupOf({ recipe: { warmup, tuningPolicy = 3, privacy, split }, steps }: FormerTerms): number {
  const hasWarmup = (tuningPolicy > 3 && !privacy) || (steps ?? split?.linear) !== undefined;
  return warmup ?? (hasWarmup ? 0.06 : 0);
}

function recipeOf(terms: FormerTerms): StudyRecipe {
  const { rounds, steps, linear } = terms;
  const { keptLayers = 0, headFirst, ...recipe } = terms.recipe;
  const federation = federationOf(terms);
  const { words = false, revision } = federation.linear ?? recipe.split?.linear ?? {};
  return {
    ...recipe,
    epochs: steps ? steps.passes / rounds : (scheduleOfSplit(recipe.split) ?? recipe).epochs,
    warmupFraction: warmupOf(terms),
    frozenLayers: keptLayers,
    headFirst: (headFirst ?? steps?.head ?? linear) ? { words, ...(revision && { revision }) } : null,
    restarts: steps?.restarts ?? null,
    federation,
  };
}

export function migrateTerms(terms: FormerTerms): StudyTerms {
  const { rounds: _rounds, aggregation: _aggregation, linear: _linear, steps, ...unchanged } = terms;
  return {
    ...unchanged,
    schema: 2,
    recipe: recipeOf(terms),
    ...(steps && { stepping: z.object(steppingSchema.shape).parse(steps) }),
    ...(isRetired(terms) && { isRetired: true }),
    signedAs: terms,
  };
}
