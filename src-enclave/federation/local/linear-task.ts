// Describes a recipe's linear stage to the code that fits it, whether from the hospitals' sums or on the server of a split model.

import type { Recipe } from '../../common/schemas/recipe.ts';
import type { LinearTerms } from '../../common/wire/linear-sums.ts';
import type { LinearTask } from '../../ml/training/linear/fit-linear.ts';
import type { Evaluator } from '../../ml/training/evaluation/evaluation.ts';
import { logitEvaluatorOf } from '../../ml/tasks/heads.ts';
import { hasLabelSets, hasPair } from '../../common/schemas/tasks/index.ts';
import { descriptionStartOf } from '../../ml/training/head-first/description-start.ts';

export const linearTaskOf = (
  recipe: Recipe,
  linear: Partial<LinearTerms>,
  headTensors: readonly string[],
): LinearTask & Evaluator => ({
  ...logitEvaluatorOf(recipe),
  isMultiLabel: hasLabelSets(recipe.task),
  isPair: hasPair(recipe.task),
  describedLabels: recipe.describedLabels,
  start: descriptionStartOf(recipe),
  form: recipe.form,
  isCompressed: recipe.isCompressed,
  headTensors,
  revision: linear.revision,
  hasIntercepts: linear.hasIntercepts,
  hasCharBaseline: linear.hasCharBaseline,
});
