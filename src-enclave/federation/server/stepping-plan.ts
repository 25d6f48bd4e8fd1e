// Builds the coordinator's plans for the linear stage and for synchronous training, for both a server and an in-process simulation.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { LinearPlan, SteppingPlan } from '../coordinators/coordinator-options.ts';
import { hasLabelSets } from '../../common/schemas/tasks/index.ts';
import type { Recipe } from '../../ml/recipe/recipe.ts';
import { steppingOf } from '../../ml/recipe/schedule.ts';
import { logitEvaluatorOf } from '../../ml/tasks/heads.ts';
import { linearStageIn } from '../../common/wire/linear-sums.ts';

/** Returns undefined if the recipe has no linear stage. @param initial The adapter before any training. */
export function linearPlanOf(recipe: Recipe, initial: NamedTensors): LinearPlan | undefined {
  const linear = recipe.federation && linearStageIn(recipe.federation);
  if (!linear) return undefined;
  const task = {
    ...logitEvaluatorOf(recipe),
    isMultiLabel: hasLabelSets(recipe.task),
    headTensors: linear.headTensors ?? recipe.federation?.steps?.head?.tensors ?? [],
    form: recipe.form,
    revision: linear.revision,
    countsCues: linear.countsCues,
    countsProfile: linear.countsProfile,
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
