// Trains a classifier whose rows are all at one site. The linear stage is fitted on texts that are encoded once, the adapter is fine-tuned
// from its head, and the validation set decides which of the two is kept. The linear stage is deterministic, so a resumed run simply fits
// it again.

import { flatParameters, splitParameters } from '../../engine/parameter-layout.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import { foldsOf } from '../evaluation/folds.ts';
import { canImprove, chooseModel } from '../linear/choose-model.ts';
import { fitLinearStage, type KeptModel } from '../linear/fit-linear.ts';
import { mixOf, priorOffsets } from '../linear/label-prior.ts';
import type { ProgressOptions } from '../linear/site.ts';
import { LinearSite } from '../linear/text-site.ts';
import type { TrainerOptions } from '../trainer.ts';
import type { FrozenModel } from './frozen-model.ts';
import { asLearned, type Learned } from './learned.ts';
import { planTuning, type TuningPlan, type TuningSettings } from '../linear/tuning-plan.ts';
import { tuningConstants } from '../../../common/options/tuning-policy.ts';
import { descriptionStartOf, type Described } from './description-start.ts';

export type TuningInputs = Pick<TrainerOptions, 'passagesBy'> & {
  readonly plan: TuningPlan;
  readonly train: readonly EncodedText[];
  readonly validation: readonly EncodedText[];
  readonly start: Float32Array;
  /** These offsets are added to the logits in the loss. */
  readonly labelOffsets?: Float32Array;
};

/** Trains the adapter and the head, and returns the parameters to keep. */
export type Tune<Event> = (inputs: TuningInputs) => AsyncGenerator<Event, Float32Array, void>;

export type ClassifierInputs<Event> = ProgressOptions & {
  readonly settings: TuningSettings;
  readonly frozen: FrozenModel;
  readonly evaluator: Evaluator;
  readonly train: readonly EncodedText[];
  /** The validation set. If it is empty, an eighth of the training rows is used to evaluate the adapter. */
  readonly validation: readonly EncodedText[];
  readonly countsWords: boolean;
  /** The recipe, if the initial head may come from descriptions. */
  readonly described?: Described | undefined;
  /** Fine-tunes the adapter. Null if only the head is trained. */
  readonly tune: Tune<Event> | null;
  /** Called with the linear model as soon as it exists. `isFinal` is true if no fine-tuning follows. */
  readonly onLinear?: ((model: Learned, isFinal: boolean) => AsyncGenerator<Event, void, void>) | undefined;
};

const { standInFolds } = tuningConstants.selection;

type Fitted = Learned & Pick<KeptModel['facts'], 'hasFewLabels'>;

async function* learn<Event>(inputs: ClassifierInputs<Event>): AsyncGenerator<Event, Fitted, void> {
  const { frozen, evaluator, train, validation, tune, onLinear, settings } = inputs;
  const { revision } = settings;
  const { layout, headParameterNames } = frozen.session.definition;
  const start = inputs.described && descriptionStartOf(inputs.described);
  const site = new LinearSite({ ...frozen.labelSpace, train, validation, encoder: frozen.encoder, revision, start });
  const isPair = train[0]?.source?.length === 2;
  const task = {
    ...evaluator,
    ...frozen.labelSpace,
    isPair,
    describedLabels: inputs.described?.describedLabels,
    start,
    headTensors: [...headParameterNames],
    omitsBaseline: true,
    revision,
  };
  const initial = splitParameters(layout, frozen.initial);
  const stage = await site.run(fitLinearStage(task, initial, inputs.countsWords), inputs);
  const learnedOf = ({ model, facts: { isTuned } }: KeptModel): Learned => ({
    ...asLearned(frozen, { ...model, baseline: null }, inputs),
    isTuned,
  });
  const plan = planTuning(settings, stage.facts);
  const { hasFewLabels } = stage.facts;
  const isTuned =
    tune !== null && !hasFewLabels && (!plan.skipsIfSolved || (await site.run(canImprove(task, stage), inputs)));
  if (onLinear) yield* onLinear(learnedOf(stage), !isTuned);
  if (!isTuned)
    return {
      ...learnedOf(stage),
      fineTuning: tune === null ? 'head-only' : hasFewLabels ? 'few-labels' : 'not-needed',
      hasFewLabels,
    };
  const tuned = yield* tune({
    plan,
    train,
    validation,
    start: flatParameters(layout, stage.start),
    labelOffsets: priorOffsets(mixOf(train, evaluator.labels.length).prior, 'plain'),
    passagesBy: plan.readsKeyPassages ? frozen : undefined,
  });
  const kept = learnedOf(await site.run(chooseModel(task, stage, splitParameters(layout, tuned)), inputs));
  return kept.isTuned
    ? { ...kept, fineTuning: 'kept', linear: learnedOf(stage) }
    : { ...kept, fineTuning: 'discarded', discarded: tuned };
}

/** @throws Failure cancelled, and what `tune` throws. */
export async function* learnHeadFirst<Event>(inputs: ClassifierInputs<Event>): AsyncGenerator<Event, Learned, void> {
  const { train, validation, tune } = inputs;
  if (tune === null || validation.length > 0 || train.length < standInFolds) return yield* learn(inputs);
  const linearOnly: ClassifierInputs<Event> = { ...inputs, tune: null, onLinear: undefined };
  // Only the fit on all rows can tell whether the model is the corrected description.
  const whole = inputs.described?.keywords ? yield* learn(linearOnly) : null;
  if (whole?.hasFewLabels) return { ...whole, fineTuning: 'few-labels' };
  const folds = foldsOf(train, standInFolds);
  const rest = train.filter((_, at) => folds[at] !== 0);
  const standIn = train.filter((_, at) => folds[at] === 0);
  const tried = yield* learn({ ...inputs, train: rest.length > 0 ? rest : train, validation: standIn });
  if (tried.isTuned) return tried;
  return {
    ...(whole ?? (yield* learn(linearOnly))),
    fineTuning: tried.hasFewLabels ? 'not-judged' : tried.fineTuning,
    discarded: tried.discarded,
  };
}
