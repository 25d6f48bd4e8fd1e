// Trains a classifier whose rows are all at one site. The linear stage is fitted on texts that are encoded once, the adapter is fine-tuned
// from its head, and the validation set decides which of the two is kept. The linear stage is deterministic, so a resumed run simply fits
// it again.

import { flatParameters, splitParameters } from '../../engine/parameter-layout.ts';
import type { Revised } from '../../../common/wire/linear-sums.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Evaluator } from '../evaluation/evaluation.ts';
import { foldsOf } from '../evaluation/folds.ts';
import { canImprove, chooseModel } from '../linear/choose-model.ts';
import { fitLinearStage, type KeptModel } from '../linear/fit-linear.ts';
import { mixOf, priorOffsets } from '../linear/label-prior.ts';
import type { ProgressOptions } from '../linear/site.ts';
import { LinearSite } from '../linear/text-site.ts';
import { tuningPlan, type TuningPlan } from '../linear/tuning-plan.ts';
import type { TrainerOptions } from '../trainer.ts';
import type { FrozenModel } from './frozen-model.ts';
import { asLearned, type Learned } from './learned.ts';

/** Trains the adapter and the head from `start`. `labelOffsets` are added to the logits in the loss. */
export type Tune<Event> = (
  texts: readonly EncodedText[],
  start: Float32Array,
  labelOffsets: Float32Array | null,
  afterLinear?: Pick<TuningPlan, 'maxPasses'> &
    Pick<TrainerOptions, 'passagesBy'> &
    Pick<KeptModel['facts'], 'hasRandomHead'>,
) => AsyncGenerator<Event, Float32Array, void>;

export type ToLearn<Event> = ProgressOptions & {
  readonly revision: Revised['revision'];
  readonly frozen: FrozenModel;
  readonly evaluator: Evaluator;
  readonly train: readonly EncodedText[];
  /** The validation set. If it is empty, an eighth of the training rows is used to evaluate the adapter. */
  readonly validation: readonly EncodedText[];
  readonly countsWords: boolean;
  /** Fine-tunes the adapter. Null if only the head is trained. */
  readonly tune: Tune<Event> | null;
  /** True if the user configured fine-tuning, so it runs even if the linear stage leaves nothing to gain. */
  readonly isTuningAsked: boolean;
  /** True if the user did not set the number of epochs, so long texts may get more. */
  readonly canExtend: boolean;
  /** Called with the linear model as soon as it exists. `isFinal` is true if no fine-tuning follows. */
  readonly onLinear?: ((model: Learned, isFinal: boolean) => AsyncGenerator<Event, void, void>) | undefined;
};

const standInFolds = 8;

async function* learnWithLinearStage<Event>(toLearn: ToLearn<Event>): AsyncGenerator<Event, Learned, void> {
  const { frozen, evaluator, train, validation, tune, onLinear, revision } = toLearn;
  const { layout, headParameterNames } = frozen.session.definition;
  const site = new LinearSite({ ...frozen.labelSpace, train, validation, encoder: frozen.encoder, revision });
  const task = { ...evaluator, ...frozen.labelSpace, headTensors: [...headParameterNames], revision };
  const initial = splitParameters(layout, frozen.initial);
  const stage = await site.run(fitLinearStage(task, initial, toLearn.countsWords), toLearn);
  const learnedOf = ({ model, facts: { isTuned } }: KeptModel): Learned => ({
    ...asLearned(frozen, { ...model, baseline: stage.baseline }, toLearn),
    isTuned,
  });
  const isTuned = tune !== null && (toLearn.isTuningAsked || (await site.run(canImprove(task, stage), toLearn)));
  if (onLinear) yield* onLinear(learnedOf(stage), !isTuned);
  if (!isTuned) return { ...learnedOf(stage), fineTuning: tune === null ? 'head-only' : 'not-needed' };
  const offsets = priorOffsets(mixOf(train, evaluator.labels.length).prior, 'plain');
  const { maxPasses, readsKeyPassages } = tuningPlan(stage.facts, task);
  const afterLinear = {
    ...(toLearn.canExtend && { maxPasses }),
    passagesBy: readsKeyPassages && frozen,
    hasRandomHead: stage.facts.hasRandomHead,
  };
  const tuned = yield* tune(train, flatParameters(layout, stage.start), offsets, afterLinear);
  const kept = learnedOf(await site.run(chooseModel(task, stage, splitParameters(layout, tuned)), toLearn));
  return kept.isTuned
    ? { ...kept, fineTuning: 'kept', linear: learnedOf(stage) }
    : { ...kept, fineTuning: 'discarded' };
}

/** @throws Failure cancelled, and what `tune` throws. */
export async function* learnHeadFirst<Event>(
  toLearn: ToLearn<Event>,
  learn = learnWithLinearStage<Event>,
): AsyncGenerator<Event, Learned, void> {
  const { train, validation, tune } = toLearn;
  if (tune === null || validation.length > 0 || train.length < standInFolds) return yield* learn(toLearn);
  const folds = foldsOf(train, standInFolds);
  const [rest, standIn] = [train.filter((_, at) => folds[at] !== 0), train.filter((_, at) => folds[at] === 0)];
  const tried = yield* learn({ ...toLearn, train: rest.length > 0 ? rest : train, validation: standIn });
  if (tried.isTuned) return tried;
  return { ...(yield* learn({ ...toLearn, tune: null, onLinear: undefined })), fineTuning: tried.fineTuning };
}
