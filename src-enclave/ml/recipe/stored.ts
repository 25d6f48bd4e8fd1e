// Converts a recipe (the training settings) to and from the files that store it: plan.json and options.json of a run, and study.json of a
// study. Fields that earlier releases omitted must stay omitted, because hospitals approve a study's terms by their hash.

import { readingOf } from '../../common/options/reading.ts';
import { planOptions } from '../../common/options/recorded.ts';
import type { RunPlan } from '../../common/schemas/results/run-events.ts';
import type { StudyTerms } from '../../common/schemas/study/stored-terms.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { minRowsPerHospital } from '../training/federated/stepping-plan.ts';
import { tensorRates } from '../training/optimizer/tensor-rates.ts';
import { maxGradientNorm } from '../training/scale-to-dataset.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { statedSettings, type FederationRecipe, type Recipe, type SharedOptions } from './recipe.ts';
import { decodePlan } from '../../common/schemas/results/decode-plan.ts';
import { savingsOf } from '../../common/wire/step-compression.ts';

/** Returns the `training` section of plan.json. */
export function plannedTraining(recipe: Recipe): RunPlan['training'] {
  const { epochs, batch, learningRate, headLearningRate, weightDecay = 0, restarts, headFirst, frozenLayers } = recipe;
  return {
    ...planOptions('training', recipe),
    epochs,
    batchSize: batch,
    learningRate,
    headLearningRate,
    ...(recipe.rateFactor && { rateFactor: recipe.rateFactor }),
    warmupFraction: recipe.warmupFraction,
    weightDecay,
    maxGradientNorm,
    ...(recipe.tuningPolicy && { tuningPolicy: recipe.tuningPolicy }),
    ...(recipe.keepsBestRound && { keepsBestRound: true }),
    ...(restarts !== null && { restarts }),
    ...(recipe.federation?.steps?.fitted.includes('epochs') && { isLengthOpen: true }),
    ...(headFirst && { headFirst }),
    ...(frozenLayers > 0 && { cut: frozenLayers }),
  };
}

/** Returns the recipe's part of the `federation` section of plan.json. */
export function plannedFederation({ federation, split, isCompressed }: Recipe) {
  const { mode, rounds, aggregation, steps, linear } = expectDefined(federation, 'federation');
  return {
    rounds,
    aggregation,
    ...(steps && { together: 'steps' as const }),
    ...(steps?.head && { headSteps: steps.head }),
    ...(steps?.minOtherRows && { minOtherRows: steps.minOtherRows }),
    ...(isCompressed && { isCompressed }),
    ...(mode !== 'split' && linear && { linear }),
    ...(split && { split }),
  };
}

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

function federationOfRun(plan: RunPlan): FederationRecipe | null {
  const { mode, linear } = decodePlan(plan);
  if (mode === 'central') return null;
  const { rounds, aggregation, headSteps, minOtherRows } = expectDefined(plan.federation, 'federation');
  if (mode === 'split') return { mode, rounds, aggregation };
  if (mode === 'rounds') return { mode, rounds, aggregation, linear };
  const isLengthOpen = plan.training.isLengthOpen === true;
  const steps = {
    fitted: isLengthOpen ? ['epochs' as const] : [],
    ...(headSteps && { head: headSteps }),
    ...(minOtherRows && { minOtherRows }),
  };
  return { mode: 'steps', rounds, aggregation, linear, steps };
}

/** Returns the recipe that a run began with, whichever release began it. @param options The run's stored options. */
export function recipeOfRun(plan: RunPlan, options: SharedOptions): Recipe {
  const { data, adapter, training, privacy, federation } = plan;
  const { split, frozenLayers } = decodePlan(plan);
  return {
    ...statedSettings(options),
    labels: data.labels,
    ...readingOf(data),
    ...(adapter.describedLabels && { describedLabels: adapter.describedLabels }),
    ...(split && { split }),
    ...(privacy && { privacy: { epsilon: privacy.epsilon, delta: privacy.delta } }),
    ...(privacy && federation && options.open.includes('batch') && { hasSmallerBatches: true }),
    headFirst: training.headFirst ?? null,
    frozenLayers,
    warmupFraction: training.warmupFraction,
    ...(training.rateFactor && { rateFactor: training.rateFactor }),
    restarts: training.restarts ?? null,
    ...(training.tuningPolicy && { tuningPolicy: training.tuningPolicy }),
    ...(training.keepsBestRound && { keepsBestRound: true }),
    ...(federation?.isCompressed && { isCompressed: true }),
    federation: federationOfRun(plan),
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
