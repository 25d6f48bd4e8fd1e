// Converts a recipe (the training settings) to and from the files that store it: plan.json and options.json of a run, and study.json of a
// study. Fields that earlier releases omitted must stay omitted, because hospitals approve a study's terms by their hash.

import { readingOf } from '../../common/options/reading.ts';
import { planOptions } from '../../common/options/recorded.ts';
import type { RunPlan, TrainingNumber } from '../../common/schemas/results/run-events.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { minRowsPerHospital } from '../training/federated/stepping-plan.ts';
import { tensorRates } from '../training/optimizer/tensor-rates.ts';
import { maxGradientNorm } from '../training/scale-to-dataset.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { passesOf, statedSettings, type Recipe, type SharedOptions } from './recipe.ts';
import { warmupOf } from './schedule.ts';
import { linearStageIn } from '../../common/wire/linear-sums.ts';

/** Returns the `training` section of plan.json. */
export function plannedTraining(recipe: Recipe): RunPlan['training'] {
  const { epochs, batch, learningRate, headLearningRate, weightDecay = 0, restarts, headFirst, frozenLayers } = recipe;
  return {
    ...planOptions('training', recipe),
    epochs,
    batchSize: batch,
    learningRate,
    headLearningRate,
    warmupFraction: warmupOf(recipe),
    weightDecay,
    maxGradientNorm,
    ...(restarts !== null && { restarts }),
    ...(recipe.federation?.steps?.isLengthOpen && { isLengthOpen: true }),
    ...(headFirst && { headFirst }),
    ...(frozenLayers > 0 && { cut: frozenLayers }),
  };
}

/** Returns the recipe's part of the `federation` section of plan.json. */
export function plannedFederation({ federation, split }: Recipe) {
  const { rounds, aggregation, steps } = expectDefined(federation, 'federation');
  const linear = federation && linearStageIn(federation);
  return {
    rounds,
    aggregation,
    ...(steps && { together: 'steps' as const }),
    ...(steps?.head && { headSteps: steps.head }),
    ...(steps?.minOtherRows && { minOtherRows: steps.minOtherRows }),
    ...(linear && { linear }),
    ...(split && { split }),
  };
}

/** Returns the options as options.json stores them, with the values that the recipe filled in. */
export function withResolved<Options extends SharedOptions>(options: Options, recipe: Recipe): Options {
  const { adapter, epochs, batch, learningRate, headLearningRate, dpSgd, privacy, federation } = recipe;
  return {
    ...options,
    adapter,
    epochs,
    batch,
    learningRate,
    headLearningRate,
    ...(dpSgd && { dpSgd }),
    ...(privacy && { restarts: recipe.restarts }),
    ...(federation && { rounds: federation.rounds, together: federation.steps ? 'steps' : 'rounds' }),
  };
}

/** Returns the recipe that a run began with, whichever release began it. @param options The run's stored options. */
export function recipeOfRun({ data, training, privacy, federation }: RunPlan, options: SharedOptions): Recipe {
  const steps = {
    fitted: [],
    isLengthOpen: training.isLengthOpen === true,
    head: federation?.headSteps ?? null,
    linear: federation?.linear ?? null,
    ...(federation?.minOtherRows && { minOtherRows: federation.minOtherRows }),
  };
  return {
    ...statedSettings(options),
    labels: data.labels,
    ...readingOf(data),
    ...(federation?.split && { split: federation.split }),
    ...(privacy && { privacy: { epsilon: privacy.epsilon, delta: privacy.delta } }),
    ...(privacy && federation && options.open.includes('batch') && { hasSmallerBatches: true }),
    headFirst: training.headFirst ?? null,
    frozenLayers: training.cut ?? 0,
    restarts: training.restarts ?? null,
    federation: federation && {
      rounds: federation.rounds,
      aggregation: federation.aggregation,
      steps: federation.together === 'steps' ? steps : null,
      ...(federation.together !== 'steps' && federation.linear && { linear: federation.linear }),
    },
  };
}

type RecipeTerms = Pick<StudyTerms, 'recipe' | 'rounds' | 'aggregation' | 'steps' | 'linear'>;

/** Returns the recipe's part of study.json. The server has no model, so the terms list the learning rate of each tensor. */
export function termsOfRecipe(recipe: Recipe, definition: ModelDefinition): RecipeTerms {
  const { frozenLayers, headFirst, restarts, federation, ...settings } = recipe;
  const { rounds, aggregation, steps, linear } = expectDefined(federation, 'federation');
  const passes = passesOf(recipe);
  const terms = {
    rounds,
    aggregation,
    recipe: {
      ...settings,
      epochs: Math.ceil(passes / rounds),
      ...(frozenLayers > 0 && { keptLayers: frozenLayers }),
      ...(headFirst && recipe.split && !recipe.privacy && { headFirst: true as const }),
    },
  };
  if (steps === null) return { ...terms, ...(linear && { linear }) };
  const rateOf = tensorRates(definition, recipe);
  const rates = definition.layout.entries.map(({ name }) => [name, rateOf(name)] as const);
  // study.json has no field for a training length that depends on the loss. It is recorded by listing `epochs` among the hyperparameters
  // that the server adapts (`fitted`).
  const length: TrainingNumber[] = steps.isLengthOpen && !steps.fitted.includes('epochs') ? ['epochs'] : [];
  return {
    ...terms,
    steps: {
      leastRows: minRowsPerHospital,
      ...(steps.minOtherRows && { minOtherRows: steps.minOtherRows }),
      passes,
      fitted: [...length, ...steps.fitted],
      ...(restarts !== null && { restarts }),
      ...(steps.head && { head: steps.head }),
      ...(steps.linear && { linear: steps.linear }),
      rates: Object.fromEntries(rates.filter(([, rate]) => rate !== recipe.learningRate)),
    },
  };
}

/** Returns the recipe of a study, whichever release created it. */
export function recipeOfTerms({ recipe, rounds, aggregation, steps, linear }: RecipeTerms): Recipe {
  const { from: _from, describedLabels: _described, keptLayers = 0, headFirst, ...settings } = recipe;
  const { words = false, revision } = steps?.linear ?? linear ?? {};
  return {
    ...settings,
    ...(steps && { epochs: steps.passes / rounds }),
    ...(recipe.split?.linear && { epochs: recipe.split.linear.epochs }),
    frozenLayers: keptLayers,
    headFirst: headFirst || steps?.head || linear ? { words, ...(revision && { revision }) } : null,
    restarts: steps?.restarts ?? null,
    federation: {
      rounds,
      aggregation,
      ...(linear && { linear }),
      steps: steps
        ? {
            fitted: steps.fitted,
            isLengthOpen: steps.fitted.includes('epochs'),
            head: steps.head ?? null,
            linear: steps.linear ?? null,
            ...(steps.minOtherRows && { minOtherRows: steps.minOtherRows }),
          }
        : null,
    },
  };
}
