// The classifier's recipe behind the cut of a split model. The server holds the rows of all hospitals, so it fits the linear stage as one
// site. Whichever round's adapter is kept, it is combined with that stage (docs/design.md#split-studies).

import { isDeepStrictEqual } from 'node:util';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { flatParameters, splitParameters } from '../../ml/engine/parameter-layout.ts';
import type { TrainingResult } from '../participants/participant.ts';
import { withoutDetails } from '../../common/schemas/results/case-figures.ts';
import type { SplitLinear, Recipe } from '../../common/schemas/recipe.ts';
import { trainerNumbers, trainerOptions } from '../../ml/recipe/schedule.ts';
import { splitNumbers } from '../../ml/recipe/split.ts';
import type { CutStates } from '../../ml/training/activations/cut-states.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { areLong } from '../../ml/training/batching/windows.ts';
import type { Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import type { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import { asLearned } from '../../ml/training/head-first/learned.ts';
import { chooseModel, chooseOnCurrentRows } from '../../ml/training/linear/choose-model.ts';
import { fitLinearStage } from '../../ml/training/linear/fit-linear.ts';
import { mixOf, priorOffsets } from '../../ml/training/linear/label-prior.ts';
import { historyAfter, packModel, unpackModel, type PublishedModel } from '../../ml/training/linear/published-model.ts';
import { BagSite, type ProgressOptions } from '../../ml/training/linear/site.ts';
import { offsetsByHospital } from '../../ml/training/linear/site-intercepts.ts';
import { planTuning, type TuningPlan } from '../../ml/training/linear/tuning-plan.ts';
import { Trainer, type TrainerOptions } from '../../ml/training/trainer.ts';
import { linearTaskOf } from './linear-task.ts';
import type { TrainedRound } from '../../ml/training/federated/choose-round.ts';

/** Training examples without their input tokens, together with access to their hidden states. */
export type SplitExamples = {
  readonly texts: readonly EncodedText[];
  /** The examples for evaluation. */
  readonly heldOut: readonly EncodedText[];
  readonly states: CutStates;
};

/** How one set of examples is trained, and what is published. */
export type SplitPlan = {
  readonly tuning: TuningPlan;
  readonly options: TrainerOptions;
  /** The number of steps in all rounds. */
  readonly steps: number;
  /** The result of round 1, if that round is the linear stage and takes no steps. */
  readonly linearRound: TrainingResult | null;
  /** Returns the parameters to continue from, if the journal has none for these examples. */
  readonly startFrom: (published: NamedTensors) => Float32Array;
  /** Returns the round's model. `parameters` has the values of `tuned`, in one array. */
  readonly publish: (
    trained: TrainedRound & { readonly parameters: Float32Array },
    progress: ProgressOptions,
  ) => Promise<NamedTensors>;
  readonly evaluate: (published: NamedTensors, progress: ProgressOptions) => Promise<Evaluation>;
};

export type SplitInputs = {
  readonly recipe: Recipe;
  readonly rounds: number;
  readonly examples: SplitExamples;
};

/** Returns what identifies the rows behind a published model's word lists. Every stage that counted words has a baseline. */
function wordListOf({ baseline }: PublishedModel) {
  return [baseline?.words, baseline?.words.chars].map((list) => list && [[...list.terms], [...list.idf]]);
}

/**
 * Fits the linear stage, and plans fine-tuning from its result.
 * @param latest The newest published model, or the initial adapter.
 * @throws Failure cancelled, engine-failed.
 */
export async function planWithLinearStage(
  frozen: FrozenModel,
  { recipe, linear, rounds, examples: { texts, heldOut, states } }: SplitInputs & { readonly linear: SplitLinear },
  latest: NamedTensors,
  whileFitting: ProgressOptions,
): Promise<SplitPlan> {
  const { layout, config, headParameterNames } = frozen.session.definition;
  const { labelSpace, encoder } = frozen;
  const { revision, hasIntercepts } = linear;
  const rows = texts.length;
  const task = linearTaskOf(recipe, linear, [...headParameterNames]);
  const options = { ...labelSpace, encoder, revision, hasIntercepts, start: task.start };
  const site = new BagSite({ ...options, train: texts, validation: heldOut });
  const unpack = (tensors: NamedTensors) => unpackModel(tensors, labelSpace.classes);
  const fit = async (countsWords: boolean) => {
    const stage = await site.run(
      fitLinearStage(task, splitParameters(layout, frozen.initial), countsWords),
      whileFitting,
    );
    return { stage, packed: packModel(stage.model, stage.baseline, { fineTuning: 'not-reached' }) };
  };
  const before = unpack(latest);
  // The difference of two word lists gives the words of the patients who have left or joined, so a study publishes only one.
  const hasPublished = before.isComplete && !recipe.split?.keepsModel;
  const hasDroppedWords = hasPublished && !before.baseline;
  const fitted = await fit(linear.words && !hasDroppedWords);
  const isSecondList = hasPublished && !isDeepStrictEqual(wordListOf(before), wordListOf(unpack(fitted.packed)));
  const { stage, packed } = isSecondList ? await fit(false) : fitted;

  const layerSaving = config.layers / (config.layers - states.cut);
  const plan = planTuning({ ...linear, ...task, mode: 'split', layerSaving }, stage.facts);
  const known = { ...plan, rows, rounds, isLong: areLong(texts) };
  const numbers = splitNumbers({ ...recipe, epochs: linear.epochs }, linear.fitted, known);
  const learningRate = numbers.learningRate / plan.rateDivisor;
  const perEpoch = Trainer.stepsPerEpoch(rows, numbers.batch);
  // Every round of fine-tuning takes at least one step.
  const epochs = Math.max(numbers.epochs, Math.ceil((rounds - 1) / perEpoch));
  const steps = epochs * perEpoch;
  const labelOffsets = priorOffsets(mixOf(texts, labelSpace.classes).prior, 'plain');
  return {
    tuning: plan,
    options: {
      ...trainerOptions({ ...trainerNumbers(recipe), ...numbers, epochs, learningRate }, steps),
      roundRules: { labelOffsets, offsetsByHospital: offsetsByHospital(labelOffsets, texts, linear) },
      passagesBy: plan.readsKeyPassages ? frozen : undefined,
    },
    steps,
    linearRound: rounds > 1 ? { adapter: packed, examples: rows, loss: stage.facts.loss } : null,
    startFrom: (published) => {
      const { adapter, fineTuning } = unpack(published);
      return flatParameters(layout, fineTuning === 'kept' ? adapter : stage.start);
    },
    publish: async ({ tuned, published }, progress) => {
      const earlier = unpack(published);
      const choice =
        plan.keepsBest && earlier.fineTuning === 'kept'
          ? chooseOnCurrentRows(task, stage, earlier, tuned)
          : chooseModel(task, stage, tuned);
      const { model, facts } = await site.run(choice, progress);
      return packModel(model, stage.baseline, historyAfter(unpack(packed), facts.isTuned, task.headTensors));
    },
    evaluate: async (published, progress) => {
      const { logits, decision } = asLearned(frozen, unpack(published), progress);
      const { metrics, confusion } = task.judge(await logits(heldOut), heldOut, decision);
      return { metrics: withoutDetails(metrics), confusion };
    },
  };
}
