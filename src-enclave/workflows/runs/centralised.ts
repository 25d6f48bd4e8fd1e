// Centralised training, with all rows at one site. The same recipe serves `train`, each fold of its cross-validation, and the local-only
// and centralised baselines of a simulation.

import { tuningFactor } from '../../common/options/default-hyperparameters.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import { bytesOfStates } from '../../ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { learnHeadFirst, type Tune } from '../../ml/training/head-first/head-first.ts';
import type { Learned } from '../../ml/training/head-first/learned.ts';
import { localSafeguards, type LocalRecipe } from '../../federation/local/local-only.ts';
import { reportLinearModel } from './linear-result.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { RunContext } from './run-context.ts';
import type { TimedStep } from '../../ml/training/resumable-training.ts';
import type { Form } from '../../common/schemas/tasks/fields/form.ts';
import { fitAtSite } from '../../ml/training/fields/fit-at-site.ts';
import { rowsForExtractor } from '../../ml/training/fields/extractor-rows.ts';
import type { Trained } from './evaluation/run-evaluator.ts';
import { withTuningPlan } from '../../ml/training/scale-to-dataset.ts';
import type { TuningSettings } from '../../ml/training/linear/tuning-plan.ts';
import { divergenceCheckOf } from '../../ml/training/divergence.ts';
import { initialSafeguards, trainWithSafeguards } from '../../ml/training/safeguards.ts';
import { hasLabelSets } from '../../common/schemas/tasks/index.ts';
import { attemptName } from './watch-training.ts';
import { trainerNumbers } from '../../ml/recipe/schedule.ts';

/** The number of windows that the frozen model processes between two progress events. */
const windowsPerChunk = 128;

/** Runs the texts that are not yet cached through the frozen model, and reports progress. Does nothing if the run has no frozen model. */
export async function* readOnce(
  context: RunContext,
  texts: readonly EncodedText[],
): AsyncGenerator<RunEvent, void, void> {
  const { frozen, definition } = context.prepared;
  if (frozen === null) return;
  const bytesOf = (some: readonly EncodedText[]): number => bytesOfStates(some, definition.config.hiddenSize, 'fp32');
  const missing = texts.filter((text) => !frozen.isRead(text));
  const totalBytes = bytesOf(missing);
  let [piece, windows, doneBytes]: [EncodedText[], number, number] = [[], 0, 0];
  if (totalBytes > 0) yield* context.progress({ kind: 'states', hospital: null, doneBytes, totalBytes });
  for (const [place, text] of missing.entries()) {
    piece.push(text);
    windows += text.windows?.length ?? 1;
    if (windows < windowsPerChunk && place + 1 < missing.length) continue;
    await frozen.read(piece, context);
    doneBytes += bytesOf(piece);
    [piece, windows] = [[], 0];
    yield* context.progress({ kind: 'states', hospital: null, doneBytes, totalBytes });
    await context.pausePoint();
  }
}

/** @param isTuningAsked True if the user chose how long to fine-tune the adapter. */
export function tuningSettings(
  { prepared, options }: RunContext,
  mode: 'train' | 'local-only',
  isTuningAsked: boolean,
): TuningSettings {
  const { task, headFirst, restarts } = prepared.recipe;
  return {
    mode,
    isMultiLabel: hasLabelSets(task),
    revision: headFirst?.revision,
    tuningFactor: tuningFactor(options),
    restarts,
    divergence: divergenceCheckOf(prepared.recipe),
    isTuningAsked,
    hasFixedEpochs: isTuningAsked || !headFirst?.canExtend,
  };
}

type Training = {
  /** The name under which this training's progress is journalled. */
  readonly name: string;
  /** The name of the model in messages. */
  readonly title: string;
  readonly stream: number;
  readonly numbers: LocalRecipe['numbers'];
  /** Returns the event for a step, or null if the step should not be reported. */
  readonly toEvent: (step: TimedStep) => RunEvent | null;
};

/** Returns a function that fine-tunes a baseline or a fold with the run's settings and journal. */
export function localTuning(context: RunContext, { name, title, stream, numbers, toEvent }: Training): Tune<RunEvent> {
  const { state, signal, onHeartbeat } = context;
  const { plan, session, evaluator } = context.prepared;
  const recipe: LocalRecipe = {
    ...trainerNumbers(plan.recipe),
    stream,
    numbers: (texts, tuning) => withTuningPlan(numbers(texts, tuning), plan.recipe.task, texts.length, tuning),
  };
  return async function* (inputs) {
    const { train, start: initial } = inputs;
    const isResumed = state.progress?.party === attemptName(name, state);
    if (!isResumed) Object.assign(state, initialSafeguards());
    const { parameters } = yield* trainWithSafeguards<RunEvent>({
      ...localSafeguards(recipe, inputs, { session, evaluator, signal, onHeartbeat }),
      state,
      attempt: (options, afterStep) =>
        context.train({ name: attemptName(name, state) }, train, options, { initial }, toEvent, afterStep),
      onRestart: (message) => context.emit({ kind: 'status', message: `${title}: ${message}` }),
    });
    return parameters;
  };
}

/** Fits the linear extractor, which leaves the adapter as it is. The fit is deterministic, so a resumed run repeats it. */
export async function* trainExtractor(
  context: RunContext,
  form: Form,
  train: readonly EncodedText[],
): AsyncGenerator<RunEvent, Trained, void> {
  const { length } = rowsForExtractor(form, train);
  yield* context.emit({ kind: 'status', message: `Fitting the linear extractor on ${length} texts.` });
  const message = `The linear extractor uses a sample of ${length} of the ${train.length} texts, because more would not fit into memory.`;
  const note = { code: 'linear-sample', args: { sample: length, all: train.length } };
  if (length < train.length) yield* context.emit({ kind: 'warning', code: 'linear-sample', message, note });
  return { parameters: context.prepared.initial, words: await fitAtSite(form, train, context), decision: null };
}

type CentralisedTraining = {
  readonly train: readonly EncodedText[];
  readonly validation: readonly EncodedText[];
  readonly tune: Tune<RunEvent>;
  readonly settings: TuningSettings;
};

/**
 * Fits the linear model and then fine-tunes the adapter if that is needed. The texts must already have gone through the run's frozen model.
 */
export async function* trainCentralised(
  context: RunContext,
  { tune, ...inputs }: CentralisedTraining,
): AsyncGenerator<RunEvent, Learned, void> {
  const { prepared, state, signal, onHeartbeat } = context;
  const { plan, evaluator, frozen, definition } = prepared;
  const { validation, settings } = inputs;
  const isHeadAll = definition.parameters.length === definition.headParameterNames.size;
  const onLinear = async function* (model: Learned, isFinal: boolean): AsyncGenerator<RunEvent, void, void> {
    // Only the run's main model is reported, and a resumed run has reported it already.
    if (settings.mode !== 'train' || state.progress !== null || validation.length === 0) return;
    const { evaluation } = await context.judge(model, 'validation', Infinity, model.decision);
    const place = { setting: 'train', hospital: null, round: null, split: 'validation' } as const;
    yield* context.emit({ kind: 'evaluation', ...place, ...evaluation });
    if (!isFinal) yield* reportLinearModel(context, model, evaluation.metrics, 'validation');
  };
  return yield* learnHeadFirst({
    ...inputs,
    frozen: expectDefined(frozen ?? undefined, 'frozen model'),
    evaluator,
    countsWords: plan.recipe.headFirst?.words === true,
    described: plan.recipe,
    tune: isHeadAll && !settings.isTuningAsked ? null : tune,
    onLinear,
    signal,
    onHeartbeat,
  });
}
