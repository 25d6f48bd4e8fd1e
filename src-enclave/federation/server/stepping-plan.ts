// Builds the coordinator's plans for the linear stage and for synchronous training.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { LinearPlan, SteppingPlan } from '../coordinators/coordinator-options.ts';
import type { Recipe } from '../../common/schemas/recipe.ts';
import { steppingOf } from '../../ml/recipe/schedule.ts';
import { linearTaskOf } from '../local/linear-task.ts';

/** Returns undefined if the recipe has no linear stage that is fitted from sums. @param initial The adapter before any training. */
export function linearPlanOf(recipe: Recipe, initial: NamedTensors): LinearPlan | undefined {
  if (recipe.federation?.mode === 'split' || !recipe.federation?.linear) return undefined;
  const { linear, steps } = recipe.federation;
  const task = linearTaskOf(recipe, linear, linear.headTensors ?? steps?.head?.tensors ?? []);
  return { ...linear, task, initial };
}

/** Returns null for training in rounds. */
export function coordinatorPlan(
  recipe: Recipe,
  rateOf: (tensor: string) => number,
  initial: NamedTensors,
): SteppingPlan | null {
  const plan = steppingOf(recipe, rateOf);
  return plan && { ...plan, initial, isCompressed: recipe.isCompressed, linear: linearPlanOf(recipe, initial) };
}
