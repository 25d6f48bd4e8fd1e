// Implements `cloister train`, in which one hospital trains an adapter on its own data.

import { join } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { TrainOptions } from '../../common/options/run-options.ts';
import type { OpenDatasets } from '../../data/registry/dataset-access.ts';
import { HiddenStates } from '../../federation/server/hidden-states.ts';
import { cutLimits } from '../../ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import type { Tune, TuningInputs } from '../../ml/training/head-first/head-first.ts';
import type { Learned } from '../../ml/training/head-first/learned.ts';
import { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import { ModelSession } from '../../ml/training/model-session.ts';
import { withTuningPlan } from '../../ml/training/scale-to-dataset.ts';
import { Trainer, type TrainerOptions } from '../../ml/training/trainer.ts';
import { startingOptions } from './plan/chosen-options.ts';
import { computeStates } from './split/compute-states.ts';
import { hiddenStatesFolder } from '../../security/storage/sent-states.ts';
import { crossValidate, crossValidated, withFoldsIfFew, type FoldedOptions } from './evaluation/cross-validation.ts';
import { trainerOptions, isTuningChosen, trainerNumbers } from '../../ml/recipe/schedule.ts';
import { trainCentralised, trainExtractor, readOnce, tuningSettings } from './centralised.ts';
import { plannedNoise } from './plan/plan-dp-sgd.ts';
import { prepareRun } from './prepare-run.ts';
import type { DataControls } from './run-data.ts';
import type { OpenEngine } from './compute/run-engine.ts';
import { RunContext, type RunHandles } from './run-context.ts';
import { type Trained, fineTuningOf } from './evaluation/run-evaluator.ts';
import { attemptName, watchTraining } from './watch-training.ts';
import { supports } from '../../common/schemas/tasks/index.ts';
import { dpSgdOptions, privacySpent } from '../../federation/local/site-noise.ts';
import { withResolved } from '../../ml/recipe/stored.ts';
import { askedFrozenLayers } from '../../ml/recipe/recipe.ts';
import type { Recipe } from '../../common/schemas/recipe.ts';
import { linearForm } from '../../common/options/reading.ts';
import { keptModelOf } from '../../common/schemas/results/kept-model.ts';
import { planTuning } from '../../ml/training/linear/tuning-plan.ts';
import { trainWithSafeguards } from '../../ml/training/safeguards.ts';
import { listsTerms } from '../../ml/model/heads/word-head.ts';

const name = 'train';

type Rows = Pick<TrainerOptions, 'passagesBy'> & {
  readonly texts: readonly EncodedText[];
  readonly session: ModelSession;
};

/** Runs the whole training, and returns the parameters to keep. */
async function* trainToEnd(
  context: RunContext,
  recipe: Recipe,
  patience: number,
  { texts, session, passagesBy }: Rows,
  inputs: TuningInputs,
): AsyncGenerator<RunEvent, Float32Array, void> {
  const { start, labelOffsets } = inputs;
  const { state, prepared } = context;
  const { plan } = prepared;
  const stepsPerEpoch = Trainer.stepsPerEpoch(texts.length, recipe.batch);
  const noise = plannedNoise(plan, name, context.folder.path);
  const steps = noise?.steps ?? recipe.epochs * stepsPerEpoch;
  const asked = {
    ...trainerOptions(trainerNumbers(recipe), steps),
    ...(noise && { privacy: await dpSgdOptions(noise, noise.steps) }),
    ...(labelOffsets && { roundRules: { labelOffsets } }),
    passagesBy,
  };
  const privacySpentAfter = noise ? (taken: number) => privacySpent(noise, taken) : undefined;
  const { parameters } = yield* trainWithSafeguards<RunEvent>({
    ...watchTraining(context, inputs, { patience, hasSeveralEpochs: steps > stepsPerEpoch }),
    options: asked,
    attempt: (options, afterStep) =>
      context.train(
        { name: attemptName(name, state), privacySpentAfter, session },
        texts,
        options,
        { initial: start },
        (step) => ({ kind: 'step', setting: 'train', hospital: null, round: null, ...step }),
        afterStep,
      ),
  });
  return parameters;
}

/**
 * Returns the fine-tuning function of `train`. With `--frozen-layers` or `--cut`, the hidden states of the frozen layers are cached on
 * disk, encrypted, unless they are already held in memory.
 */
function watchedTuning(context: RunContext, options: TrainOptions): Tune<RunEvent> {
  return async function* (inputs) {
    const { train: texts, passagesBy } = inputs;
    const { definition, executor, session, plan, recipe: planned } = context.prepared;
    const recipe = withTuningPlan(planned, plan.recipe.task, texts.length, inputs.plan);
    if (recipe.epochs > planned.epochs && context.state.progress === null) {
      const message = `The linear model leaves room for improvement, so fine-tuning will run for ${recipe.epochs} epochs.`;
      yield* context.emit({ kind: 'status', message });
    }
    const cache = new HiddenStates(join(context.folder.path, hiddenStatesFolder), cutLimits(definition, plan.recipe));
    try {
      let rows: Rows = { texts, session, passagesBy };
      const cut = askedFrozenLayers(options) ?? 0;
      if (cut > 0 && session.states === null && supports(plan.recipe.task, 'split')) {
        const split = { cut, format: 'fp32', noise: 0, batchSize: options.batch } as const;
        const computed = yield* computeStates(context, cache, split, name, texts);
        const above = new ModelSession(definition, executor, computed.states);
        rows = {
          texts: computed.texts,
          session: above,
          passagesBy: passagesBy && new FrozenModel(above, passagesBy.initial),
        };
      }
      return yield* trainToEnd(context, recipe, options.patience, rows, inputs);
    } finally {
      await cache.remove(name);
    }
  };
}

function whatIsKept({ prepared }: RunContext, learned: Learned): string {
  const names = { 'fine-tuned': 'fine-tuned adapter', 'linear-stage': 'linear model', head: 'trained head' };
  const outcome = fineTuningOf(prepared, learned);
  const model = names[outcome === undefined ? 'linear-stage' : keptModelOf(outcome)];
  return `The final model is the ${model}${listsTerms(learned.words) ? ' with word features' : ''}.`;
}

async function* learn(
  context: RunContext,
  options: TrainOptions,
): AsyncGenerator<RunEvent, Trained & Pick<Learned, 'isTuned'>, void> {
  const { plan, texts, initial } = context.prepared;
  const form = linearForm(plan.recipe);
  if (form !== undefined) return { ...(yield* trainExtractor(context, form, texts.train)), isTuned: false };
  const tune = watchedTuning(context, options);
  const isTuningAsked = isTuningChosen(options) || options.patience > 0;
  const settings = tuningSettings(context, 'train', isTuningAsked);
  if (plan.recipe.headFirst === null)
    return { parameters: yield* tune({ ...texts, plan: planTuning(settings, null), start: initial }), isTuned: true };
  yield* readOnce(context, [...texts.train, ...texts.validation, ...texts.test]);
  if (plan.folds !== undefined) yield* crossValidate(context, options, isTuningAsked);
  const learned = yield* trainCentralised(context, { ...texts, tune, settings });
  yield* context.emit({ kind: 'status', message: whatIsKept(context, learned) });
  return learned;
}

/** Trains, evaluates on the validation set after each epoch and on the test set at the end, and writes a run folder. */
export async function* train(
  given: FoldedOptions,
  signal: AbortSignal,
  datasets: OpenDatasets | null = null,
  openEngine?: OpenEngine,
  onReading?: DataControls['onReading'],
  { pausePoint = async () => undefined, ...handles }: Partial<Omit<RunHandles, 'signal'>> = {},
): AsyncGenerator<RunEvent, void, void> {
  const { options: asked, resumed } = await startingOptions(given);
  const prepared = withFoldsIfFew(await prepareRun(asked, datasets, openEngine, { signal, onReading }), asked);
  const options = withResolved(asked, prepared.recipe);
  if (options.patience > 0 && prepared.texts.validation.length === 0) {
    await prepared.dispose();
    throw failureFor('option-invalid', 'earlyStoppingNeedsValidation');
  }
  const context = await RunContext.open(prepared, options, resumed, { ...handles, signal, pausePoint });
  try {
    yield* context.start();
    const finished = await context.finishedResult();
    if (finished) return yield finished;
    const trained = yield* learn(context, options);
    const { evaluation: tested, ...predicted } = await context.test(trained);
    const { rows, ...evaluation } =
      context.state.folds.length > 0
        ? crossValidated(context, tested.metrics.fineTuning, tested.metrics.discardedAdapter)
        : { ...tested, rows: { ...predicted, texts: prepared.texts.test } };
    yield* context.emit({
      kind: 'evaluation',
      setting: 'train',
      hospital: null,
      round: null,
      split: 'test',
      ...evaluation,
    });
    if (prepared.heldOutFile) yield* prepared.heldOutFile.save(rows);
    const checkpoint = trained.isTuned ? context.state.earlyStopping.kept : null;
    yield* context.finish(trained, { test: evaluation.metrics, ...(checkpoint && { checkpoint }) });
  } finally {
    await context.close();
  }
}
