// The trainer: an async generator of steps with seeded batches, gradient clipping, AdamW and a learning-rate schedule. A snapshot holds all
// state that affects the next step, so a run that resumes from one ends with a bit-identical result.

import { addProximalGradient } from '../aggregation/fedprox.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { cancellation, Failure } from '../../common/base/failure.ts';
import { createRandom } from '../../common/base/random.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { sharedFloats } from '../engine/parameter-layout.ts';
import {
  adamWSettings,
  type AdamWSettings,
  initAdamW,
  updateAdamW,
  type AdamWSegment,
  type AdamWState,
} from './optimizer/adamw.ts';
import { chunk, planEpoch } from './batching/batches.ts';
import { addScaled } from './batching/window-steps.ts';
import { labelledCount } from './batching/collate.ts';
import { clipByGlobalNorm } from './optimizer/clip.ts';
import type { EncodedText } from './batching/encode.ts';
import type { FrozenModel } from './head-first/frozen-model.ts';
import { keyPassages } from './head-first/key-passages.ts';
import type { ModelSession } from './model-session.ts';
import { DpSgdGradients, type DpSgdOptions } from './dp/dp-sgd.ts';
import { scheduleFactor, type Schedule } from './optimizer/schedule.ts';
import { tensorRates } from './optimizer/tensor-rates.ts';

export type TrainerOptions = AdamWSettings & {
  readonly seed: number;
  /** The stream of random numbers to use. Each hospital has a different one. */
  readonly stream: number;
  readonly epochs: number;
  /** The number of epochs trained in earlier rounds. The data order and dropout continue from there. */
  readonly firstEpoch: number;
  readonly batchSize: number;
  /** The number of texts in one engine call. Gradients are accumulated over a batch's micro-batches. */
  readonly microBatchSize: number;
  readonly learningRate: number;
  readonly headLearningRate: number;
  readonly maxGradientNorm: number;
  /** The learning-rate schedule over the steps of all rounds. */
  readonly schedule: Schedule;
  readonly roundRules?: RoundRules;
  /** If given, a step reads only the key passages of long texts, which this model's vectors point to. */
  readonly passagesBy?: FrozenModel | undefined;
  /** If given, the trainer uses DP-SGD: each batch is a Poisson sample of people, whose gradients are clipped and summed with noise. */
  readonly privacy?: DpSgdOptions;
};

/** The changes that an aggregation rule makes to a hospital's local training. */
export type RoundRules = {
  /** The FedProx term, which keeps the parameters close to those that the round started from. */
  readonly proximal?: { readonly start: Float32Array; readonly strength: number };
  /** Returns true if a tensor is frozen in this round. */
  readonly isHeld?: (name: string) => boolean;
  /** The offset to add to each label's logit (aggregation/label-mix.ts). */
  readonly labelOffsets?: Float32Array;
  /** The offsets that replace `labelOffsets` for the rows of some hospitals, on the server of a split model. */
  readonly offsetsByHospital?: ReadonlyMap<string | undefined, Float32Array>;
};

export type TrainingStep = {
  /** The step, counted from 1 within this trainer. */
  readonly step: number;
  readonly steps: number;
  readonly loss: number;
  readonly learningRate: number;
  readonly gradientNorm: number;
  readonly tokens: number;
};

/** Everything that a trainer needs to resume. The arrays share memory with the trainer, so copy or write them before the next step. */
export type TrainerSnapshot = {
  readonly step: number;
  readonly lossSum: number;
  readonly parameters: Float32Array;
  readonly firstMoment: Float32Array;
  readonly secondMoment: Float32Array;
};

/**
 * Thrown if the loss or the gradient is not finite. The learning rate was too high or, if this is the first step, the model's weights are
 * damaged.
 */
export class Diverged extends Failure {
  readonly step: number;
  constructor(step: number) {
    super(
      'engine-failed',
      step === 1 ? failureMessage('outputNotFinite') : failureMessage('diverged', { step: String(step) }),
    );
    this.step = step;
  }
}

function sharedCopy(values: Float32Array): Float32Array {
  const copy = sharedFloats(values.length);
  copy.set(values);
  return copy;
}

export class Trainer {
  readonly parameters: Float32Array;
  readonly #session: ModelSession;
  readonly #texts: readonly EncodedText[];
  readonly #options: TrainerOptions;
  readonly #adam: AdamWState;
  readonly #lengths: readonly number[];
  readonly #isInPlace: boolean;
  /** The gradients of the current batch. */
  #sum: Float32Array = new Float32Array();
  /** The array in which gradients are accumulated. Its memory is taken only when it is first written. */
  readonly #ownSum: Float32Array;
  readonly #dpSgd: DpSgdGradients | null;
  #lossSum = 0;

  /**
   * Starts from `initial` parameters, or resumes from the snapshot of a trainer with the same texts and options. With `inPlace`, it takes over
   * the snapshot's arrays and the session's gradients instead of copying them, so nothing else may use the engine during a step.
   */
  constructor(
    session: ModelSession,
    texts: readonly EncodedText[],
    options: TrainerOptions,
    start: { readonly initial: Float32Array } | { readonly snapshot: TrainerSnapshot; readonly inPlace?: true },
  ) {
    if (texts.length === 0) throw failureFor('data-empty', 'nothingToTrain');
    this.#session = session;
    this.#texts = texts;
    this.#options = options;
    this.#lengths = texts.map((text) => text.ids.length);
    const { length } = session.definition.layout;
    this.#ownSum = new Float32Array(length);
    this.#isInPlace = 'inPlace' in start;
    this.#dpSgd = options.privacy ? new DpSgdGradients(texts, options.privacy) : null;
    if ('initial' in start) {
      this.parameters = sharedCopy(start.initial);
      this.#adam = initAdamW(length);
      return;
    }
    const { step, lossSum, parameters, firstMoment, secondMoment } = start.snapshot;
    const own = (values: Float32Array): Float32Array => (start.inPlace ? values : values.slice());
    this.parameters =
      start.inPlace && parameters.buffer instanceof SharedArrayBuffer ? parameters : sharedCopy(parameters);
    this.#adam = { step, firstMoment: own(firstMoment), secondMoment: own(secondMoment) };
    this.#lossSum = lossSum;
  }

  static stepsPerEpoch(examples: number, batchSize: number): number {
    return Math.ceil(examples / batchSize);
  }

  get stepsPerEpoch(): number {
    return Trainer.stepsPerEpoch(this.#texts.length, this.#options.batchSize);
  }

  get steps(): number {
    if (this.#options.privacy) return this.#options.privacy.steps;
    return this.#options.epochs * this.stepsPerEpoch;
  }

  get meanLoss(): number {
    return this.#adam.step === 0 ? 0 : this.#lossSum / this.#adam.step;
  }

  snapshot(): TrainerSnapshot {
    const { step, firstMoment, secondMoment } = this.#adam;
    return { step, lossSum: this.#lossSum, parameters: this.parameters, firstMoment, secondMoment };
  }

  #segments(factor: number): readonly AdamWSegment[] {
    const { definition } = this.#session;
    const rateOf = tensorRates(definition, this.#options);
    return definition.layout.entries
      .filter(({ name }) => !this.#isFrozen(name))
      .map(({ name, offset, length }) => ({
        start: offset,
        end: offset + length,
        learningRate: factor * rateOf(name),
      }));
  }

  /** Works like `#batch`, but computes the DP-SGD gradient of the people sampled for this step. */
  async #dpSgdBatch(personal: DpSgdGradients, step: number, signal?: AbortSignal) {
    const { stream, firstEpoch } = this.#options;
    const result = await personal.of(this.#session, `${stream} ${firstEpoch} ${step}`, this.parameters, signal);
    this.#ownSum.set(result.gradients);
    this.#sum = this.#ownSum;
    this.#applyRoundRules();
    return result;
  }

  /** Computes the gradients of a whole batch into `#sum`, and returns its loss and token count. */
  async #batch(
    whole: readonly EncodedText[],
    step: number,
    signal?: AbortSignal,
  ): Promise<{ loss: number; tokens: number }> {
    const { seed, stream, microBatchSize, passagesBy, roundRules } = this.#options;
    const texts = passagesBy ? await keyPassages(passagesBy, whole, this.parameters, step, signal) : whole;
    const divisor = Math.max(1, labelledCount(texts, this.#session.definition.head));
    let [loss, tokens] = [0, 0];
    const byOffsets = Map.groupBy(
      texts,
      ({ hospital }) => roundRules?.offsetsByHospital?.get(hospital) ?? roundRules?.labelOffsets,
    );
    const parts = [...byOffsets].flatMap(([offsets, own]) =>
      chunk(own, microBatchSize).map((some) => ({ offsets, some })),
    );
    const isBorrowed = this.#isInPlace && parts.length === 1;
    if (!isBorrowed) this.#sum = this.#ownSum.fill(0);
    for (const [part, { offsets, some }] of parts.entries()) {
      const dropout = { seed: seed * 65_536 + stream, step: step * 1024 + part };
      const result = await this.#session.step(some, microBatchSize, divisor, this.parameters, dropout, signal, offsets);
      if (isBorrowed) this.#sum = result.gradients;
      else addScaled(this.#sum, result.gradients);
      loss += result.loss;
      tokens += result.tokens;
    }
    this.#applyRoundRules();
    return { loss, tokens };
  }

  #isFrozen(name: string): boolean {
    return this.#options.roundRules?.isHeld?.(name) ?? false;
  }

  /** Applies the round's rules to the gradients of a whole batch, before they are clipped by their global norm. */
  #applyRoundRules(): void {
    const proximal = this.#options.roundRules?.proximal;
    if (proximal) addProximalGradient(this.#sum, this.parameters, proximal.start, proximal.strength);
    for (const { name, offset, length } of this.#session.definition.layout.entries)
      if (this.#isFrozen(name)) this.#sum.fill(0, offset, offset + length);
  }

  /**
   * Yields after each optimiser step. A snapshot taken at that point resumes with the next step.
   * @throws Failure cancelled, or engine-failed if the loss or the gradient is not finite.
   */
  async *run(signal?: AbortSignal): AsyncGenerator<TrainingStep, void, undefined> {
    const { seed, stream, batchSize, firstEpoch, schedule, learningRate, maxGradientNorm } = this.#options;
    const { steps } = this;
    const perEpoch = steps / this.#options.epochs;
    let [planned, batches]: [number, number[][]] = [-1, []];
    const batchOf = (step: number): readonly EncodedText[] => {
      const epoch = firstEpoch + Math.floor(step / perEpoch);
      if (epoch !== planned)
        batches = planEpoch(this.#lengths, batchSize, createRandom(seed, 'batches', stream, epoch));
      planned = epoch;
      return expectDefined(batches[step % perEpoch], 'batch').map((index) => expectDefined(this.#texts[index], 'text'));
    };
    for (let step = this.#adam.step; step < steps; step++) {
      if (signal?.aborted) throw cancellation();
      const globalStep = Math.round(firstEpoch * perEpoch) + step;
      const { loss, tokens } = this.#dpSgd
        ? await this.#dpSgdBatch(this.#dpSgd, globalStep, signal)
        : await this.#batch(batchOf(step), globalStep, signal);
      const gradientNorm = clipByGlobalNorm(this.#sum, maxGradientNorm);
      if (!Number.isFinite(loss) || !Number.isFinite(gradientNorm)) {
        throw new Diverged(step + 1);
      }
      const factor = scheduleFactor(schedule, globalStep);
      updateAdamW(this.#adam, this.parameters, this.#sum, {
        segments: this.#segments(factor),
        ...adamWSettings(this.#options),
      });
      this.#lossSum += loss;
      yield { step: step + 1, steps, loss, learningRate: learningRate * factor, gradientNorm, tokens };
    }
  }
}
