// A model as training finds it, with everything but its head frozen: each text is read once, and a head over what that gave is fitted
// or asked in no time (linear probing before fine-tuning: Kumar et al. 2022, arXiv 2202.10054).

import { expectDefined } from '../../base/expect.ts';
import { poolWindows } from '../../model/heads/window-pooling.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Patience } from '../linear/lbfgs.ts';
import { addLossGradient, windowLogits, type Features } from '../linear/logistic-regression.ts';
import type { ModelSession } from '../model-session.ts';

/** A new linear layer with a bias, over one vector for each window. */
export function hasLinearHead({ head }: Pick<ModelDefinition, 'head'>): boolean {
  return (
    head.kind === 'classification' &&
    head.module === 'classifier' &&
    head.pooling !== 'own' &&
    head.pooling !== 'tokens' &&
    !head.isPublished
  );
}

/** Such a head is all that is trained. */
export function isLinearProbe(definition: ModelDefinition): boolean {
  return hasLinearHead(definition) && definition.parameters.length === definition.headParameterNames.size;
}

/** Rows are [windows, width]; a model is the head as it ends the parameters: weights [classes, width], then the bias. */
export function denseFeatures(width: number, classes: number): Features<Float32Array> {
  return {
    width,
    classes,
    times: (row, model) => {
      const logits = new Float64Array((row.length / width) * classes);
      for (let at = 0; at < logits.length; at++) {
        const vector = Math.floor(at / classes) * width;
        const weights = (at % classes) * width;
        if ((at % classes) + 4 <= classes) {
          // Four sums do not wait for each other.
          let [a, b, c, d] = [0, 0, 0, 0];
          for (let i = 0, weight = weights; i < width; i++, weight++) {
            const value = row[vector + i] ?? 0;
            a += value * (model[weight] ?? 0);
            b += value * (model[weight + width] ?? 0);
            c += value * (model[weight + 2 * width] ?? 0);
            d += value * (model[weight + 3 * width] ?? 0);
          }
          logits.set([a, b, c, d], at);
          at += 3;
          continue;
        }
        let sum = 0;
        for (let i = 0; i < width; i++) sum += (row[vector + i] ?? 0) * (model[weights + i] ?? 0);
        logits[at] = sum;
      }
      return logits;
    },
    addGradient: (row, slopes, gradient) => {
      for (let at = 0; at < slopes.length; at++) {
        const slope = slopes[at] ?? 0;
        // As most are, after pooling.
        if (Math.abs(slope) < 1e-5) continue;
        const vector = Math.floor(at / classes) * width;
        const weights = (at % classes) * width;
        for (let i = 0; i < width; i++)
          gradient[weights + i] = (gradient[weights + i] ?? 0) + slope * (row[vector + i] ?? 0);
      }
    },
  };
}

/** A copy of a head, with this added to its bias. */
export function shifted(head: Float64Array, by: ArrayLike<number>): Float64Array {
  const bias = head.length - by.length;
  return head.map((value, at) => (at < bias ? value : value + (by[at - bias] ?? 0)));
}

const textsAtOnce = 64;

export class FrozenModel {
  readonly session: ModelSession;
  readonly initial: Float32Array;
  readonly features: Features<Float32Array>;
  readonly #vectors: WeakMap<EncodedText, Float32Array>;

  /** @param session Of a model that `hasLinearHead`. @param initial What training begins with. */
  constructor(session: ModelSession, initial: Float32Array) {
    const { head, config } = session.definition;
    if (head.kind !== 'classification' || !hasLinearHead(session.definition)) throw new TypeError('no linear head');
    this.session = session;
    this.initial = initial;
    this.features = denseFeatures(config.hiddenSize, head.classes);
    this.#vectors = new WeakMap();
  }

  isRead(text: EncodedText): boolean {
    return this.#vectors.has(text);
  }

  /** @throws Failure cancelled, engine-failed. */
  async read(texts: readonly EncodedText[], { signal, onSign }: Patience = {}): Promise<void> {
    const missing = texts.filter((text) => !this.isRead(text));
    for (let start = 0; start < missing.length; start += textsAtOnce) {
      const some = missing.slice(start, start + textsAtOnce);
      const vectors = await this.session.vectors(some, this.initial, signal);
      for (const [place, text] of some.entries()) this.#vectors.set(text, expectDefined(vectors[place], 'vectors'));
      onSign?.();
    }
  }

  /** Of a text that was read. */
  vectorsOf(text: EncodedText): Float32Array {
    return expectDefined(this.#vectors.get(text), 'vectors');
  }

  get #headStart(): number {
    return this.initial.length - (this.features.width + 1) * this.features.classes;
  }

  headOf(parameters: Float32Array): Float64Array {
    return Float64Array.from(parameters.subarray(this.#headStart));
  }

  /** A copy of `parameters`, with this head. */
  withHead(head: Float64Array, parameters = this.initial): Float32Array {
    const all = parameters.slice();
    all.set(head, this.#headStart);
    return all;
  }

  /** Of a text that was read. */
  logits(text: EncodedText, head: Float64Array): Float64Array {
    return poolWindows(windowLogits(this.features, this.vectorsOf(text), head), this.features.classes).logits;
  }

  /**
   * The mean loss of texts that were read, each weighed by its label, and its gradient: zeros for all but the head.
   * @param offsets Added to the logits.
   */
  headStep(texts: readonly EncodedText[], weights: readonly number[], offsets: Float32Array, parameters: Float32Array) {
    const head = shifted(this.headOf(parameters), offsets);
    const sum = new Float64Array(head.length);
    const rows = texts.map((text) => ({ row: this.vectorsOf(text), target: text.target }));
    const loss = addLossGradient(this.features, rows, weights, head, sum) / texts.length;
    const mean = sum.map((slope) => slope / texts.length);
    return { loss, gradients: this.withHead(mean, new Float32Array(parameters.length)) };
  }

  /** Adds to `sum` the head's mean gradient over each group of texts that were read, clipped; returns the sum of their mean losses. */
  addClippedGradients(
    groups: readonly (readonly EncodedText[])[],
    clipNorm: number,
    parameters: Float32Array,
    sum: Float32Array,
  ): number {
    const head = this.headOf(parameters);
    const weights = Array.from({ length: this.features.classes }, () => 1);
    const [own, all] = [new Float64Array(head.length), new Float64Array(head.length)];
    let loss = 0;
    for (const texts of groups) {
      const rows = texts.map((text) => ({ row: this.vectorsOf(text), target: text.target }));
      loss += addLossGradient(this.features, rows, weights, head, own.fill(0)) / texts.length;
      let squares = 0;
      for (let at = 0; at < own.length; at++) squares += (own[at] ?? 0) * (own[at] ?? 0);
      const factor = Math.min(1 / texts.length, clipNorm / Math.sqrt(squares));
      for (let at = 0; at < own.length; at++) all[at] = (all[at] ?? 0) + factor * (own[at] ?? 0);
    }
    for (const [at, value] of all.entries()) sum[this.#headStart + at] = (sum[this.#headStart + at] ?? 0) + value;
    return loss;
  }
}
