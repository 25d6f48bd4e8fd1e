// Chooses how a model is fine-tuned on the rows of one site: a hospital's local-only model, in a study or a simulation, a simulation's
// centralised model, and the folds of a cross-validation. The caller trains with the resulting options, and keeps its own journal.

import { defaultHyperparameters, tuningFactor, withTuningRate } from '../../common/options/default-hyperparameters.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import { scheduleOfSplit, trainingNumberSchema, type Recipe } from '../../common/schemas/recipe.ts';
import { modeOf, type RunPlan } from '../../common/schemas/results/run-plan.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import { isTuningChosen, trainerOptions, type TrainerNumbers } from '../../ml/recipe/schedule.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { batchInStudy } from '../../ml/training/batching/fitting-batch.ts';
import { areLong } from '../../ml/training/batching/windows.ts';
import type { TuningInputs } from '../../ml/training/head-first/head-first.ts';
import {
  scaledRates,
  trainingRecipe,
  withTuningPlan,
  type TrainingNumbers,
} from '../../ml/training/scale-to-dataset.ts';
import type { TuningPlan } from '../../ml/training/linear/tuning-plan.ts';
import { Trainer, type TrainerOptions } from '../../ml/training/trainer.ts';
import { countLabels } from '../../ml/training/collapse-detection.ts';
import type { SafeguardedTraining } from '../../ml/training/safeguards.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import type { ProgressOptions } from '../../ml/training/linear/site.ts';
import { evaluateModel, evaluationBatch, type Evaluator } from '../../ml/training/evaluation/evaluation.ts';
import { tuningConstants } from '../../common/options/tuning-policy.ts';

export type LocalRecipe = Omit<TrainerNumbers, keyof TrainingNumbers> & {
  /** The site's index, which selects its stream of random numbers. */
  readonly stream: number;
  readonly numbers: (texts: readonly EncodedText[], plan: TuningPlan) => TrainingNumbers;
};

type LocalModel = ProgressOptions & { readonly session: ModelSession; readonly evaluator: Evaluator };

/** Returns a function that scores checkpoints without reporting them, or null if no checkpoint will be selected. */
export function unreportedValidation(
  { plan, validation }: TuningInputs,
  { session, evaluator, signal, onHeartbeat }: LocalModel,
): SafeguardedTraining<never>['validate'] {
  if (!plan.keepsBest || validation.length === 0) return null;
  return (parameters) =>
    evaluateModel(session, validation, evaluator, parameters, evaluationBatch, signal, onHeartbeat);
}

export function localOptions(
  { numbers, stream, ...settings }: LocalRecipe,
  { plan, train, labelOffsets, passagesBy }: TuningInputs,
): TrainerOptions {
  const own = numbers(train, plan);
  const steps = own.epochs * Trainer.stepsPerEpoch(train.length, own.batch);
  return {
    ...trainerOptions({ ...settings, ...own }, steps, stream),
    ...(labelOffsets && { roundRules: { labelOffsets } }),
    passagesBy,
  };
}

/** Returns the arguments of `trainWithSafeguards` that do not depend on the caller's journal. */
export function localSafeguards(recipe: LocalRecipe, inputs: TuningInputs, model: LocalModel) {
  const options = localOptions(recipe, inputs);
  return {
    plan: inputs.plan,
    options,
    labelCounts: countLabels(inputs.train, model.evaluator.labels.length),
    validate: options.epochs > 1 ? unreportedValidation(inputs, model) : null,
  };
}

/** Fits the open hyperparameters to the texts, as `cloister train` does after the linear stage. */
const fittedTo = (
  texts: readonly EncodedText[],
  given: TrainingNumbers,
  { task, tuningPolicy }: Pick<Recipe, 'task' | 'tuningPolicy'>,
  { ampleSteps }: TuningPlan,
  open = trainingNumberSchema.options,
) => trainingRecipe(given, { rows: texts.length, task, tuningPolicy, open, isLong: areLong(texts), ampleSteps });

/**
 * Returns the recipe of a hospital's local-only model. After a linear stage, it is the default of `cloister train`. Otherwise, a study in
 * rounds gives its learning rates and its total number of epochs, and a synchronous study gives its recipe, fitted to the number of rows.
 */
export function recipeInStudy(
  { terms, hospital }: Pick<InvitationBody, 'terms' | 'hospital'>,
  isHeadFirst: boolean,
): LocalRecipe {
  const { mode, split, recipe, rounds, totalEpochs, fitted, hospitals } = decodeTerms(terms);
  const numbers: LocalRecipe['numbers'] = (texts, plan) => {
    const { maxEpochs, rateDivisor } = plan;
    const rows = texts.length;
    const { task, batch, learningRate, headLearningRate } = recipe;
    if (isHeadFirst) {
      const usual = defaultHyperparameters(recipe);
      const factor = tuningFactor({ ...recipe, model: terms.model.name }) / rateDivisor;
      const scaled = fittedTo(texts, { ...usual, learningRate: factor * usual.learningRate }, recipe, plan);
      return withTuningPlan(scaled, task, rows, { maxEpochs });
    }
    const rates = { learningRate, headLearningRate };
    return mode !== 'steps' && !split?.schedule
      ? { ...rates, batch: batchInStudy({ recipe, rounds }, rows), epochs: totalEpochs }
      : trainingRecipe(
          { ...rates, batch, epochs: totalEpochs },
          { ...recipe, isSplit: mode === 'split', rows, open: fitted },
        );
  };
  const warmup = isHeadFirst ? tuningConstants.warmupFraction : recipe.warmupFraction;
  return { warmup, ...recipe, stream: hospitals.indexOf(hospital), numbers };
}

/**
 * Returns the hyperparameters of a simulation's baselines. After a linear stage and in synchronous training, those that the user
 * did not choose are the defaults of `cloister train`. Otherwise they are the federation's.
 */
export function numbersInSimulation(
  options: SimulateOptions,
  plan: RunPlan,
): Pick<LocalRecipe, 'numbers'> & { readonly isTuningAsked: boolean } {
  const [{ recipe, privacy }, mode] = [plan, modeOf(plan)];
  const { split } = recipe;
  const ofFederation = { ...options, epochs: Math.round(options.rounds * options.epochs) };
  const isFitted = (mode === 'steps' || split?.schedule !== undefined) && !privacy;
  if (recipe.headFirst === null && !isFitted) return { numbers: () => ofFederation, isTuningAsked: true };
  // Training in rounds fixes the number of epochs, unless the DP-SGD recipe chose it.
  const arePassesOpen = mode === 'steps' || (options.dpSgd ?? scheduleOfSplit(split)) !== undefined;
  const open = options.open.filter((number) => number !== 'epochs' || arePassesOpen);
  const defaults = withTuningRate(defaultHyperparameters(options, recipe), options);
  const usual = { ...defaults, ...scaledRates(defaults, recipe.rateFactor ?? 1) };
  const given = { ...ofFederation, ...Object.fromEntries(open.map((number) => [number, usual[number]])) };
  return {
    numbers: (texts, tuning) => fittedTo(texts, given, recipe, tuning, open),
    isTuningAsked: isTuningChosen({ ...options, open }),
  };
}
