// Converts a recipe (the training settings) to and from the files that store it: plan.json and options.json of a run, and study.json of a
// study. Fields that earlier releases omitted must stay omitted, because hospitals approve a study's terms by their hash.

import { readingOf } from '../../common/options/reading.ts';
import { planOptions } from '../../common/options/recorded.ts';
import { scheduleOfSplit, type RunPlan, type TrainingNumber } from '../../common/schemas/results/run-events.ts';
import { decodeTerms, type DecodedTerms, type TrainingTerms } from '../../common/schemas/study/decode-terms.ts';
import type { ModelDefinition } from '../model/model-definition.ts';
import { minRowsPerHospital } from '../training/federated/stepping-plan.ts';
import { tensorRates } from '../training/optimizer/tensor-rates.ts';
import { maxGradientNorm } from '../training/scale-to-dataset.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { passesOf, statedSettings, type FederationRecipe, type Recipe, type SharedOptions } from './recipe.ts';
import { warmupOf } from './schedule.ts';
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
    warmupFraction: warmupOf(recipe),
    weightDecay,
    maxGradientNorm,
    ...(recipe.tuningPolicy && { tuningPolicy: recipe.tuningPolicy }),
    ...(recipe.keepsBestRound && { keepsBestRound: true }),
    ...(restarts !== null && { restarts }),
    ...(recipe.federation?.steps?.isLengthOpen && { isLengthOpen: true }),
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
  const { rounds, aggregation, headSteps = null, minOtherRows } = expectDefined(plan.federation, 'federation');
  if (mode === 'split') return { mode, rounds, aggregation, linear };
  if (mode === 'rounds') return { mode, rounds, aggregation, linear };
  const isLengthOpen = plan.training.isLengthOpen === true;
  const steps = { fitted: [], isLengthOpen, head: headSteps, ...(minOtherRows && { minOtherRows }) };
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
    plannedWarmup: training.warmupFraction,
    ...(training.rateFactor && { rateFactor: training.rateFactor }),
    restarts: training.restarts ?? null,
    ...(training.tuningPolicy && { tuningPolicy: training.tuningPolicy }),
    ...(training.keepsBestRound && { keepsBestRound: true }),
    ...(federation?.isCompressed && { isCompressed: true }),
    federation: federationOfRun(plan),
  };
}

/** Returns the recipe's part of study.json. The server has no model, so the terms list the learning rate of each tensor. */
export function termsOfRecipe(recipe: Recipe, definition: ModelDefinition): TrainingTerms {
  const { plannedWarmup: _ofRun, rateFactor: _inRates, ...shared } = recipe;
  const { frozenLayers, headFirst, restarts, federation, ...settings } = shared;
  const { mode, rounds, aggregation, steps, linear } = expectDefined(federation, 'federation');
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
  if (mode === 'split') return terms;
  if (mode === 'rounds') return { ...terms, ...(linear && { linear }) };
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
      ...(recipe.isCompressed && { savings: savingsOf(definition.layout.entries) }),
      passes,
      fitted: [...length, ...steps.fitted],
      ...(restarts !== null && { restarts }),
      ...(steps.head && { head: steps.head }),
      ...(linear && { linear }),
      rates: Object.fromEntries(rates.filter(([, rate]) => rate !== recipe.learningRate)),
    },
  };
}

function federationOfTerms(terms: DecodedTerms<TrainingTerms>): FederationRecipe {
  const { mode, rounds, aggregation, linear, fitted } = terms;
  if (mode === 'split') return { mode, rounds, aggregation, linear };
  if (mode === 'rounds') return { mode, rounds, aggregation, linear };
  const { head = null, minOtherRows } = terms.steps;
  const steps = { fitted, isLengthOpen: fitted.includes('epochs'), head, ...(minOtherRows && { minOtherRows }) };
  return { mode, rounds, aggregation, linear, steps };
}

/** Returns the recipe of a study, whichever release created it. */
export function recipeOfTerms(stored: TrainingTerms): Recipe {
  const terms = decodeTerms(stored);
  const { mode, linear } = terms;
  const schedule = scheduleOfSplit(terms.split);
  const { from: _from, keptLayers: _kept, headFirst: _first, ...settings } = terms.recipe;
  const { words = false, revision } = (mode !== 'split' && linear) || {};
  return {
    ...settings,
    ...(mode === 'steps' && { epochs: terms.totalEpochs / terms.rounds }),
    ...(schedule && { epochs: schedule.epochs }),
    frozenLayers: terms.frozenLayers,
    headFirst: terms.fitsHeadFirst ? { words, ...(revision && { revision }) } : null,
    restarts: terms.restarts || null,
    federation: federationOfTerms(terms),
  };
}
