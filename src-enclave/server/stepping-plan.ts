// Builds the coordinator's plan for synchronous training, for both a server and an in-process simulation.

import type { NamedTensors } from '../base/named-tensors.ts';
import type { SteppingPlan } from '../federation/coordinator-options.ts';
import { hasLabelSets } from '../protocol/tasks/index.ts';
import type { Recipe } from '../recipe/recipe.ts';
import { steppingOf } from '../recipe/schedule.ts';
import { evaluatorOf } from '../tasks/index.ts';

/** Returns null for training in rounds. */
export function coordinatorPlan(
  recipe: Recipe,
  rateOf: (tensor: string) => number,
  initial: NamedTensors,
): SteppingPlan | null {
  const plan = steppingOf(recipe, rateOf);
  const linear = recipe.federation?.steps?.linear;
  if (!plan || !linear) return plan;
  const task = {
    ...evaluatorOf(recipe),
    isMultiLabel: hasLabelSets(recipe.task),
    headTensors: plan.head?.tensors ?? [],
    form: recipe.form,
    revision: linear.revision,
  };
  return { ...plan, linear: { ...linear, task, initial } };
}
