// Computes one hospital's gradient for a step of synchronous training, on one of its batches at the given weights. The result does not
// depend on earlier calls, so the same request always gives a bit-identical gradient.

import { expectDefined } from '../../../common/base/expect.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { createRandom } from '../../../common/base/random.ts';
import { flatParameters, splitParameters } from '../../engine/parameter-layout.ts';
import type { DpSchedule } from '../../../common/schemas/dp/dp-plan.ts';
import { planEpoch } from '../batching/batches.ts';
import { gradientNorm } from '../optimizer/clip.ts';
import { labelledCount } from '../batching/collate.ts';
import type { EncodedText } from '../batching/encode.ts';
import { ClippedSums } from '../dp/dp-sgd.ts';
import { priorOffsets } from '../linear/label-prior.ts';
import type { FrozenModel } from '../head-first/frozen-model.ts';
import { keyPassages } from '../head-first/key-passages.ts';
import type { ModelSession } from '../model-session.ts';

type Source = {
  readonly texts: readonly EncodedText[];
  readonly seed: number;
  readonly stream: number;
  /** Enters every shuffle. A server that knew which rows each sum covers could solve the sums for the single rows. */
  readonly secret?: string | undefined;
  /** Returns the model before any training. It is given if the head is fitted first; without it, label weights and offsets are ignored. */
  readonly frozen?: (() => Promise<FrozenModel>) | undefined;
};

export type Sampling = Omit<DpSchedule, 'steps'> & {
  /** Returns the secret key for sampling and noise (privacy/noise.ts). */
  readonly key: () => Promise<Uint8Array>;
};

/** How a hospital selects the rows of a step under secure aggregation, where it chooses them itself. */
export type Draw =
  /**
   * Takes `count` rows from position `from` in the sequence of epochs. `order` names the random stream that shuffles each epoch, which is
   * arranged in batches of about `pace` rows.
   */
  | {
      readonly kind: 'rows';
      readonly order: string;
      readonly pace: number;
      readonly from: number;
      readonly count: number;
    }
  /** Takes a secret Poisson sample of people, for DP-SGD. */
  | { readonly kind: 'people'; readonly name: string; readonly sampling: Sampling };

type Question = {
  readonly draw?: Draw;
  readonly part: number;
  readonly batch: number;
  readonly labelWeights?: readonly number[] | undefined;
  readonly labelOffsets?: readonly number[] | undefined;
  readonly isHeadOnly?: true | undefined;
  readonly readsKeyPassages?: true | undefined;
};

type StepGradient = {
  /** The gradients in the order of the model's layout. The buffer is valid until the next call. */
  readonly gradients: Float32Array;
  readonly loss: number;
  /** The number of items behind the loss and the gradient: rows, response tokens or, under DP-SGD, people. */
  readonly examples: number;
  readonly tokens: number;
};

/** Returns the order of the rows in one epoch. All batches have the same size, and the leftover rows are drawn again for each epoch. */
function planPass(
  { texts, seed, stream, secret = '' }: Source,
  order: string,
  batch: number,
  pass: number,
): readonly number[] {
  const random = createRandom(seed, secret + order, stream, pass);
  const whole = Math.max(1, Math.floor(texts.length / batch)) * Math.min(batch, texts.length);
  const taken = random.shuffle(texts.map((_, index) => index)).slice(0, whole);
  const lengths = taken.map((index) => expectDefined(texts[index], 'text').ids.length);
  return planEpoch(lengths, batch, random).flatMap((part) => part.map((index) => expectDefined(taken[index], 'row')));
}

export class StepGradients {
  readonly #source: Source;
  #planned: { readonly key: string; readonly rows: readonly number[] } | null = null;
  #clipped: ClippedSums | null = null;

  constructor(source: Source) {
    this.#source = source;
  }

  /**
   * Computes the gradient of `draw`, or else of batch number `part`, counted from 0 over all epochs. @throws Failure engine-failed,
   * cancelled.
   */
  async of(
    session: ModelSession,
    { part, batch, labelWeights, labelOffsets, isHeadOnly, readsKeyPassages, draw }: Question,
    parameters: Float32Array,
    signal?: AbortSignal,
  ): Promise<StepGradient> {
    const { texts, seed, stream, frozen } = this.#source;
    if (draw?.kind === 'people') {
      this.#clipped ??= new ClippedSums(texts, { ...draw.sampling, key: await draw.sampling.key() });
      const { sum, people, loss, tokens } = await this.#clipped.of(session, draw.name, parameters, signal);
      return { gradients: sum, loss: loss / Math.max(1, people), examples: people, tokens };
    }
    const size = Math.min(batch, texts.length);
    const rows = this.#rows(draw ?? { order: 'steps', pace: size, from: part * size, count: size });
    const { head } = session.definition;
    const isWeighed = frozen && head.kind === 'classification' && labelWeights?.length === head.classes;
    const prior = isWeighed ? labelWeights.map((weight) => -Math.log(weight)) : null;
    if (frozen && isHeadOnly && (isWeighed || (head.kind === 'classification' && head.isMultiLabel))) {
      const model = await frozen();
      await model.read(rows, { signal });
      const step = model.headStep(rows, labelWeights ?? [], priorOffsets(prior ?? [], 'balanced'), parameters);
      return { ...step, examples: rows.length, tokens: rows.reduce((sum, { ids }) => sum + ids.length, 0) };
    }
    const isAdjusted = frozen && head.kind === 'classification' && labelOffsets?.length === head.classes;
    const offsets = isAdjusted ? Float32Array.from(labelOffsets) : prior && priorOffsets(prior, 'plain');
    const examples = Math.max(1, labelledCount(rows, head));
    const dropout = { seed: seed * 65_536 + stream, step: part * 1024 };
    const { loss, gradients, tokens } = await session.step(
      frozen && readsKeyPassages ? await keyPassages(await frozen(), rows, parameters, part, signal) : rows,
      rows.length,
      examples,
      parameters,
      dropout,
      signal,
      offsets,
    );
    return { gradients, loss, examples, tokens };
  }

  /** Returns the response to the server's request, and statistics for local progress reports. Like `of`, it is safe to repeat. */
  async answer(session: ModelSession, question: Question & { readonly values: NamedTensors }, signal?: AbortSignal) {
    const { layout } = session.definition;
    const values = flatParameters(layout, question.values);
    const { gradients, loss, examples, tokens } = await this.of(session, question, values, signal);
    return {
      answer: { gradient: splitParameters(layout, gradients), examples, loss },
      told: { loss, gradientNorm: gradientNorm(gradients), tokens },
    };
  }

  #rows({ order, pace, from, count }: Omit<Extract<Draw, { kind: 'rows' }>, 'kind'>): EncodedText[] {
    const { texts } = this.#source;
    const batch = Math.ceil(pace);
    const perPass = batch * Math.floor(texts.length / batch);
    return Array.from({ length: count }, (_, taken) => {
      const pass = Math.floor((from + taken) / perPass);
      const key = `${order} ${batch} ${pass}`;
      if (this.#planned?.key !== key) this.#planned = { key, rows: planPass(this.#source, order, batch, pass) };
      return expectDefined(texts[expectDefined(this.#planned.rows[(from + taken) % perPass], 'row')], 'text');
    });
  }
}
