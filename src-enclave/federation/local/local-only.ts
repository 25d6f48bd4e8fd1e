// Chooses how a model is fine-tuned on the rows of one site: a hospital's local-only model, in a study or a simulation, a simulation's
// centralised model, and the folds of a cross-validation. The caller trains with the resulting options, and keeps its own journal.

import { defaultHyperparameters, tuningFactor, withTuningRate } from '../../common/options/default-hyperparameters.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import { trainingNumberSchema, type RunPlan, type Task } from '../../common/schemas/results/run-events.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import { isTuningChosen, trainerOptions, type TrainerNumbers } from '../../ml/recipe/schedule.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { batchInStudy } from '../../ml/training/batching/fitting-batch.ts';
import { areLong } from '../../ml/training/batching/windows.ts';
import type { Tune } from '../../ml/training/head-first/head-first.ts';
import {
  trainingRecipe,
  warmupFraction,
  withTuningPlan,
  type TrainingNumbers,
} from '../../ml/training/scale-to-dataset.ts';
import { Trainer, type TrainerOptions } from '../../ml/training/trainer.ts';
import type { TuningPlan } from '../../ml/training/linear/tuning-plan.ts';

type LocalRecipe = Pick<TrainerNumbers, 'seed' | 'weightDecay' | 'warmup'> & {
  /** The site's index, which selects its stream of random numbers. */
  readonly stream: number;
  readonly numbers: (texts: readonly EncodedText[], plan: TuningPlan) => TrainingNumbers;
};

/** Returns a function that fine-tunes for all epochs, without validation, restarts or early stopping. */
export function localTuning<Event>(
  { numbers, stream, ...settings }: LocalRecipe,
  train: (
    texts: readonly EncodedText[],
    options: TrainerOptions,
    initial: Float32Array,
  ) => AsyncGenerator<Event, Pick<Trainer, 'parameters'> | null, void>,
): Tune<Event> {
  return async function* ({ plan, train: texts, start: initial, labelOffsets, passagesBy }) {
    const own = numbers(texts, plan);
    const steps = own.epochs * Trainer.stepsPerEpoch(texts.length, own.batch);
    const options = trainerOptions({ ...settings, ...own }, steps, stream);
    const rules = labelOffsets && { roundRules: { labelOffsets } };
    return (yield* train(texts, { ...options, ...rules, passagesBy }, initial))?.parameters ?? initial;
  };
}

/** Fits the open hyperparameters to the texts, as `cloister train` does after the linear stage. */
const fittedTo = (
  texts: readonly EncodedText[],
  given: TrainingNumbers,
  task: Task,
  open = trainingNumberSchema.options,
) => trainingRecipe(given, { rows: texts.length, task, open, isLong: areLong(texts) });

/**
 * Returns the recipe of a hospital's local-only model. After a linear stage, it is the default of `cloister train`. Otherwise, a study in
 * rounds gives its learning rates and its total number of epochs, and a synchronous study gives its recipe, fitted to the number of rows.
 */
export function recipeInStudy(
  { terms, hospital }: Pick<InvitationBody, 'terms' | 'hospital'>,
  isHeadFirst: boolean,
): LocalRecipe {
  const { mode, recipe, rounds, totalEpochs, fitted, hospitals } = decodeTerms(terms);
  const numbers: LocalRecipe['numbers'] = (texts, { maxEpochs, rateDivisor }) => {
    const rows = texts.length;
    const { task, batch, learningRate, headLearningRate } = recipe;
    if (isHeadFirst) {
      const usual = defaultHyperparameters(recipe);
      const factor = tuningFactor({ ...recipe, model: terms.model.name }) / rateDivisor;
      const fitted = fittedTo(texts, { ...usual, learningRate: factor * usual.learningRate }, task);
      return withTuningPlan(fitted, task, rows, { maxEpochs });
    }
    const rates = { learningRate, headLearningRate };
    return mode !== 'steps'
      ? { ...rates, batch: batchInStudy(terms, rows), epochs: rounds * recipe.epochs }
      : trainingRecipe({ ...rates, batch, epochs: totalEpochs }, { rows, task, open: fitted });
  };
  const warmup = mode !== 'steps' && !isHeadFirst ? 0 : warmupFraction;
  return { warmup, ...recipe, stream: hospitals.indexOf(hospital), numbers };
}

/**
 * Returns the hyperparameters of a simulation's baselines. After a linear stage, those that the user did not choose are the defaults of
 * `cloister train`. Otherwise they are the federation's.
 */
export function numbersInSimulation(
  options: SimulateOptions,
  { data, training, federation }: RunPlan,
): { readonly numbers: (texts: readonly EncodedText[]) => TrainingNumbers; readonly isTuningAsked: boolean } {
  const ofFederation = { ...options, epochs: Math.round(options.rounds * options.epochs) };
  if (training.headFirst === undefined) return { numbers: () => ofFederation, isTuningAsked: true };
  // Training in rounds fixes the number of epochs, unless the DP-SGD recipe chose it.
  const arePassesOpen = options.together === 'steps' || (options.dpSgd ?? federation?.split?.linear) !== undefined;
  const open = options.open.filter((number) => number !== 'epochs' || arePassesOpen);
  const usual = withTuningRate(defaultHyperparameters(options), options);
  const given = { ...ofFederation, ...Object.fromEntries(open.map((number) => [number, usual[number]])) };
  return {
    numbers: (texts) => fittedTo(texts, given, data.task, open),
    isTuningAsked: isTuningChosen({ ...options, open }),
  };
}
