// Completes a recipe (the training settings) for the files that store it: options.json of a run, and study.json of a study.

import { expectDefined } from '../../common/base/expect.ts';
import type { Recipe } from '../../common/schemas/recipe.ts';
import type { StudyTerms } from '../../common/schemas/study/stored-terms.ts';
import { savingsOf } from '../../common/wire/step-compression.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { minRowsPerHospital } from '../training/federated/stepping-plan.ts';
import { tensorRates } from '../training/optimizer/tensor-rates.ts';
import type { SharedOptions } from './recipe.ts';

/** Returns the options as options.json stores them, with the values that the recipe filled in. */
export function withResolved<Options extends SharedOptions>(options: Options, recipe: Recipe): Options {
  const { adapter, epochs, batch, learningRate, headLearningRate, dpSgd, privacy, federation } = recipe;
  return {
    ...options,
    adapter,
    ...(recipe.targets && { targets: recipe.targets }),
    epochs,
    batch,
    learningRate,
    headLearningRate,
    ...(dpSgd && { dpSgd }),
    ...(privacy && { restarts: recipe.restarts }),
    ...(federation && { rounds: federation.rounds, together: federation.steps ? 'steps' : 'rounds' }),
  };
}

/** Returns the recipe's part of a study's terms. The server has no model, so the terms list the learning rate of each tensor. */
export function termsOfRecipe(given: Recipe, definition: ModelDefinition): Pick<StudyTerms, 'recipe' | 'stepping'> {
  const recipe = { ...given, federation: expectDefined(given.federation, 'federation') };
  if (recipe.federation.mode !== 'steps') return { recipe };
  const rateOf = tensorRates(definition, recipe);
  const rates = definition.layout.entries.map(({ name }) => [name, rateOf(name)] as const);
  const stepping = {
    leastRows: minRowsPerHospital,
    ...(recipe.isCompressed && { savings: savingsOf(definition.layout.entries) }),
    rates: Object.fromEntries(rates.filter(([, rate]) => rate !== recipe.learningRate)),
  };
  return { recipe, stepping };
}
