// Changes a recipe, a study's terms or a run's plan for a test, without spelling out where each setting is nested.

import type { FederationRecipe, Recipe } from '../../../src-enclave/common/schemas/recipe.ts';
import type { RunPlan } from '../../../src-enclave/common/schemas/results/run-plan.ts';
import type { StudyRecipe, StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { minRowsPerHospital } from '../../../src-enclave/ml/training/federated/stepping-plan.ts';

/** The settings of synchronous training. `passes` are the epochs of all rounds together. */
export type StepsChange = Partial<NonNullable<FederationRecipe['steps']> & NonNullable<StudyTerms['stepping']>> &
  Pick<FederationRecipe, 'linear'> & { readonly passes?: number; readonly restarts?: number };

export type RecipeChange = Partial<Pick<FederationRecipe, 'rounds' | 'aggregation' | 'linear'>> & {
  readonly recipe?: Partial<StudyRecipe>;
  /** Selects synchronous training. Null selects training in rounds. */
  readonly steps?: StepsChange | null;
};
export type TermsChange = Partial<Omit<StudyTerms, 'recipe'>> & RecipeChange;

function federationOf({ federation, split }: StudyRecipe, change: RecipeChange): FederationRecipe {
  const { rounds = federation.rounds, aggregation = federation.aggregation, steps } = change;
  if (split) return { mode: 'split', rounds, aggregation };
  const { linear = steps === undefined ? federation.linear : steps?.linear } = change;
  const common = { rounds, aggregation, ...(linear && { linear }) };
  const kept = steps === undefined ? federation.steps : steps;
  if (!kept) return { mode: 'rounds', ...common };
  const { fitted = [], head, minOtherRows } = kept;
  return { mode: 'steps', ...common, steps: { fitted, ...(head && { head }), ...(minOtherRows && { minOtherRows }) } };
}

export function changedRecipe(given: StudyRecipe, change: RecipeChange): StudyRecipe {
  const recipe = { ...given, ...change.recipe };
  const federation = federationOf(recipe, change);
  const { passes, restarts = null } = change.steps ?? {};
  return {
    ...recipe,
    federation,
    ...(passes !== undefined && { epochs: passes / federation.rounds }),
    ...(change.steps !== undefined && { restarts }),
  };
}

export function changedTerms({ stepping: given, ...terms }: StudyTerms, change: TermsChange): StudyTerms {
  const { recipe: _recipe, rounds: _rounds, aggregation: _aggregation, linear: _linear, steps, ...fields } = change;
  const recipe = changedRecipe(terms.recipe, change);
  const { leastRows = minRowsPerHospital, rates = {}, startSeconds, savings } = steps ?? given ?? {};
  const stepping = { leastRows, rates, ...(startSeconds && { startSeconds }), ...(savings && { savings }) };
  const counts = fields.counts && { counts: { hidesSmallCounts: true as const, ...fields.counts } };
  return { ...terms, ...(recipe.federation.steps && { stepping }), ...fields, ...counts, recipe };
}

/** @param ofSimulation Applies only if the run has hospitals. */
export function changedPlan(plan: RunPlan, change: Partial<Recipe>, ofSimulation: RecipeChange = {}): RunPlan {
  const { federation, ...recipe } = { ...plan.recipe, ...change };
  if (federation === null) return { ...plan, recipe: { ...recipe, federation }, federation };
  return { ...plan, recipe: changedRecipe({ ...recipe, federation }, ofSimulation) };
}
