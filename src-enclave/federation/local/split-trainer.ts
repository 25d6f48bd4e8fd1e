// Trains the layers after the cut of a split model, for a study's server. One optimiser spans all rounds, as in centralised training. Only
// its state is journalled: the linear stage is deterministic, so it is fitted again after a restart, and the result is bit-identical.
// This is step 4 of 4 of the paper's method 2 (docs/architecture.md#the-paper). The method begins in
// ml/training/activations/front-model.ts.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import type { Executor } from '../../ml/engine/executor.ts';
import { flatParameters, viewParameters } from '../../ml/engine/parameter-layout.ts';
import type { TrainingResult } from '../participants/participant.ts';
import type { ModelDefinition } from '../../ml/model/model-definition.ts';
import { trainerNumbers, trainerOptions } from '../../ml/recipe/schedule.ts';
import { logitEvaluatorOf } from '../../ml/tasks/heads.ts';
import { batchInStudy } from '../../ml/training/batching/fitting-batch.ts';
import type { DpSgdOptions } from '../../ml/training/dp/dp-sgd.ts';
import { evaluateModel, evaluationBatch, type Evaluation } from '../../ml/training/evaluation/evaluation.ts';
import { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import type { ProgressOptions } from '../../ml/training/linear/site.ts';
import { ModelSession } from '../../ml/training/model-session.ts';
import { journalPace, trainResumably, type Next, type TimedStep } from '../../ml/training/resumable-training.ts';
import { Trainer, type TrainerSnapshot } from '../../ml/training/trainer.ts';
import { planWithLinearStage, type SplitPlan, type SplitInputs } from './linear-course.ts';
import { planTuning } from '../../ml/training/linear/tuning-plan.ts';
import { divergenceCheckOf } from '../../ml/training/divergence.ts';
import { initialSafeguards, trainWithSafeguards } from '../../ml/training/safeguards.ts';
import { countLabels, type WatchState } from '../../ml/training/collapse-detection.ts';
import { initAdamW } from '../../ml/training/optimizer/adamw.ts';
import { scheduledNumbers } from '../../ml/recipe/split.ts';
import { keepRound, roundOfPublished } from '../../ml/training/federated/choose-round.ts';
import { epochScore } from '../../ml/training/checkpoint-selection.ts';

type SplitTraining = SplitInputs & {
  readonly definition: ModelDefinition;
  /** If true, the SPF deltas in a round's result are not copied, and the next round overwrites them. */
  readonly lendsDeltas?: boolean;
  readonly executor: Executor;
  /** The parameters before the first round. */
  readonly initial: Float32Array;
  /** The DP-SGD settings, whose `steps` cover all rounds. Null without differential privacy. */
  readonly privacy: DpSgdOptions | null;
};

type SavedTraining = {
  readonly snapshot: TrainerSnapshot;
  readonly watch: WatchState;
  /** The step after which `snapshot.lossSum` began. */
  readonly lossSince: number;
  /** True if the snapshot was trained on other examples, because hospitals or people have since joined or left. */
  readonly isStale: boolean;
};

type SplitJournal = {
  /** The round changes its arrays. */
  readonly saved: SavedTraining | null;
  /** The maximum number of steps between two snapshots. */
  readonly every: number;
  readonly write: (snapshot: TrainerSnapshot, lossSince: number, watch: WatchState) => Promise<unknown>;
};

/** A finished step. `step` and `steps` count within the round; `before` and `ahead` are the steps of earlier and later rounds. */
type SplitStep = TimedStep &
  Readonly<Record<'before' | 'ahead' | 'roundPasses', number>> & {
    /** Set in the first step after a restart with lower learning rates. */
    readonly isRestart?: true;
  };

/** Chooses and evaluates each round's model without a linear stage. */
function plainResults(
  session: ModelSession,
  { recipe, examples: { heldOut } }: SplitTraining,
): Pick<SplitPlan, 'publish' | 'evaluate'> {
  const evaluateAt = (parameters: Float32Array, { signal, onHeartbeat }: ProgressOptions) =>
    evaluateModel(session, heldOut, logitEvaluatorOf(recipe), parameters, evaluationBatch, signal, onHeartbeat);
  const evaluate: SplitPlan['evaluate'] = (model, progress) =>
    evaluateAt(flatParameters(session.definition.layout, model), progress);
  if (!recipe.keepsBestRound || heldOut.length === 0)
    return { publish: ({ tuned }) => Promise.resolve(tuned), evaluate };
  // A restart or a change of the examples makes a new plan, so the published model is then evaluated again.
  const byRound = new Map<number, Evaluation>();
  const evaluated = new WeakMap<NamedTensors, Evaluation | undefined>();
  return {
    publish: async (trained, progress) => {
      const before = roundOfPublished(trained);
      if (before > 0 && !byRound.has(before)) byRound.set(before, await evaluate(trained.published, progress));
      const earlier = byRound.get(before);
      const current = await evaluateAt(trained.parameters, progress);
      byRound.set(trained.round, current);
      const { model, kept } = keepRound(trained, current.metrics, earlier ? epochScore(before, earlier.metrics) : null);
      evaluated.set(model, kept?.epoch === before ? earlier : current);
      return model;
    },
    evaluate: async (model, progress) => evaluated.get(model) ?? (await evaluate(model, progress)),
  };
}

/** Returns the plan without a linear stage: every round takes equally many steps and publishes the bare adapter. */
function plainPlan(session: ModelSession, training: SplitTraining): SplitPlan {
  const { recipe, rounds, privacy, examples } = training;
  const { texts } = examples;
  const { layout } = session.definition;
  const schedule = recipe.split?.schedule;
  const numbers = schedule
    ? scheduledNumbers(recipe, schedule.fitted, texts.length)
    : { batch: batchInStudy({ recipe, rounds }, texts.length), epochs: rounds * recipe.epochs };
  const steps = privacy?.steps ?? numbers.epochs * Trainer.stepsPerEpoch(texts.length, numbers.batch);
  return {
    tuning: planTuning({ mode: 'split', divergence: divergenceCheckOf(recipe) }, null),
    options: {
      ...trainerOptions({ ...trainerNumbers(recipe), ...numbers }, steps),
      ...(privacy && { privacy }),
    },
    linearRound: null,
    steps,
    startFrom: (published) => flatParameters(layout, published),
    ...plainResults(session, training),
  };
}

export class SplitTrainer {
  readonly #training: SplitTraining;
  readonly #session: ModelSession;
  #plan: SplitPlan | null = null;

  constructor(training: SplitTraining) {
    this.#training = training;
    this.#session = new ModelSession(training.definition, training.executor, training.examples.states);
  }

  /**
   * Trains one round, and returns the model to publish.
   * @param published The result of the round before, or the initial adapter.
   * @param tell Reports a step, before it is journalled.
   * @throws Failure cancelled, engine-failed, data-empty.
   */
  async *round<Event>(
    { round, published }: { readonly round: number; readonly published: NamedTensors },
    { saved, every, write }: SplitJournal,
    tell: (step: SplitStep) => AsyncIterable<Event> | Iterable<Event>,
    progress: ProgressOptions,
  ): AsyncGenerator<Event, TrainingResult, void> {
    const { recipe, rounds, privacy, examples, initial } = this.#training;
    const plan = await this.#planFor(published, progress);
    const { linearRound, steps, options, tuning } = plan;
    if (linearRound && round === 1) return linearRound;
    const skipped = linearRound ? 1 : 0;
    const stepsUntil = (last: number): number => Math.ceil((steps * (last - skipped)) / (rounds - skipped));
    const before = stepsUntil(round - 1);
    const end = stepsUntil(round);

    const isResumed = saved && !saved.isStale && saved.snapshot.step >= before && saved.snapshot.step <= end;
    let origin = published;
    const startOfRound = () => this.#snapshotAt(before, plan.startFrom(origin), saved);
    const start = isResumed ? saved.snapshot : startOfRound();
    // A round reports the mean loss of its own steps, so a sum that began in an earlier round is dropped.
    const savedSince = saved?.lossSince ?? before;
    const keepsSum = start.step > before && (savedSince >= before || start.step === end);
    const lossSince = keepsSum ? savedSince : start.step;
    const first = { ...start, lossSum: keepsSum ? start.lossSum : 0 };

    const state = { ...initialSafeguards(), ...(saved && start.step > 0 && { watch: saved.watch }) };
    const restartsBefore = state.watch.restarts;
    const session = this.#session;
    const place = { steps: end - before, before, ahead: steps - end, roundPasses: options.epochs / (rounds - skipped) };
    // The loss is not protected by differential privacy, so it is neither stored nor published.
    const save = (snapshot: TrainerSnapshot) =>
      write({ ...snapshot, ...(privacy && { lossSum: 0 }) }, lossSince, state.watch);
    const { trainer } = yield* trainWithSafeguards<Event>({
      // A published round is never repeated. A classifier therefore restarts only in its first round, and other models repeat the current one.
      plan: before === 0 || tuning.divergence ? tuning : { ...tuning, maxRestarts: 0 },
      options,
      state,
      labelCounts: countLabels(examples.texts, recipe.labels.length),
      validate: null,
      onRestart: (_, sign) => {
        if (sign === 'plateau' && before > 0) origin = this.#tensorsOf(initial);
        return [];
      },
      attempt: async function* (withRates, afterStep) {
        const isRestart = state.watch.restarts > restartsBefore;
        const snapshot = isRestart ? startOfRound() : first;
        const current = new Trainer(session, examples.texts, withRates, { snapshot, inPlace: true });
        const report = async function* (step: TimedStep): AsyncGenerator<Event, Next, void> {
          yield* tell({
            ...step,
            ...place,
            step: step.step - before,
            ...(isRestart && step.step === before + 1 && { isRestart }),
          });
          yield* afterStep(current, step);
          return step.step === end ? 'stop' : 'continue';
        };
        if (snapshot.step < end)
          yield* trainResumably(current, { isDue: journalPace(every), write: save }, report, progress.signal);
        return current;
      },
    });
    const { parameters } = trainer;
    return {
      adapter: await plan.publish(
        { round, rounds, tuned: this.#tensorsOf(parameters), parameters, published },
        progress,
      ),
      examples: examples.texts.length,
      loss: privacy ? 0 : trainer.snapshot().lossSum / (end - lossSince),
    };
  }

  /** Evaluates a round's result on the hospitals' validation rows. Returns null if they sent none, or under differential privacy. */
  async evaluate(published: NamedTensors, progress: ProgressOptions): Promise<Evaluation | null> {
    const { examples, privacy } = this.#training;
    if (examples.heldOut.length === 0 || privacy) return null;
    return await (await this.#planFor(published, progress)).evaluate(published, progress);
  }

  async dispose(): Promise<void> {
    await this.#session.dispose();
  }

  async #planFor(published: NamedTensors, progress: ProgressOptions): Promise<SplitPlan> {
    const { recipe, initial } = this.#training;
    const linear = recipe.split?.linear;
    return (this.#plan ??= linear
      ? await planWithLinearStage(
          new FrozenModel(this.#session, initial),
          { ...this.#training, linear },
          published,
          progress,
        )
      : plainPlan(this.#session, this.#training));
  }

  #tensorsOf(parameters: Float32Array): NamedTensors {
    const { definition, lendsDeltas } = this.#training;
    return new Map(
      [...viewParameters(definition.layout, parameters)].map(([name, { shape, values }]) => {
        const isLent = lendsDeltas && definition.sparseParameterNames.has(name);
        return [name, { shape, values: isLent ? values : values.slice() }];
      }),
    );
  }

  #snapshotAt(step: number, parameters: Float32Array, saved: SavedTraining | null): TrainerSnapshot {
    // If hospitals joined or left, the optimiser keeps its moment estimates. With DP-SGD they are reset, because they would carry over
    // gradients of steps that are then repeated, which would cost privacy twice.
    const known = step === 0 || this.#training.privacy ? undefined : saved?.snapshot;
    return { ...(known ?? initAdamW(parameters.length)), step, lossSum: 0, parameters };
  }
}
