// Builds the coordinator's plans for the linear stage and for synchronous training, for both a server and an in-process simulation.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { LinearPlan, SteppingPlan } from '../coordinators/coordinator-options.ts';
import { hasLabelSets, hasPair } from '../../common/schemas/tasks/index.ts';
import type { Recipe } from '../../ml/recipe/recipe.ts';
import { steppingOf } from '../../ml/recipe/schedule.ts';
import { logitEvaluatorOf } from '../../ml/tasks/heads.ts';

/** Returns undefined if the recipe has no linear stage that is fitted from sums. @param initial The adapter before any training. */
export function linearPlanOf(recipe: Recipe, initial: NamedTensors): LinearPlan | undefined {
  if (recipe.federation?.mode === 'split' || !recipe.federation?.linear) return undefined;
  const { linear, steps } = recipe.federation;
  const task = {
    ...logitEvaluatorOf(recipe),
    isMultiLabel: hasLabelSets(recipe.task),
    isPair: hasPair(recipe.task),
    describedLabels: recipe.describedLabels,
    headTensors: linear.headTensors ?? steps?.head?.tensors ?? [],
    form: recipe.form,
    revision: linear.revision,
    tuningPolicy: recipe.tuningPolicy,
    hasIntercepts: linear.hasIntercepts,
    countsCues: linear.countsCues,
    countsProfile: linear.countsProfile,
    readsStatements: linear.readsStatements,
  };
  return { ...linear, task, initial };
}

/** Returns null for training in rounds. */
export function coordinatorPlan(
  recipe: Recipe,
  rateOf: (tensor: string) => number,
  initial: NamedTensors,
): SteppingPlan | null {
  const plan = steppingOf(recipe, rateOf);
  return plan && { ...plan, linear: linearPlanOf(recipe, initial) };
}
