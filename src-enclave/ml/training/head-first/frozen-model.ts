// The initial model with everything but its head frozen. Each text is encoded once, after which a head can be fitted or evaluated on the
// cached vectors very quickly (linear probing before fine-tuning: Kumar et al. 2022, arXiv 2202.10054).

import { expectDefined } from '../../../common/base/expect.ts';
import { flatParameters } from '../../engine/parameter-layout.ts';
import { poolWindows } from '../../model/heads/window-pooling.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { DpSchedule } from '../../../common/schemas/dp/dp-plan.ts';
import { clearLabel } from '../../../common/schemas/dp/fixed-label.ts';
import { lazyMap } from '../../../common/base/lazy-list.ts';
import { maxHeldBytes, RowStore } from '../../../security/storage/row-store.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { LabelSpace } from '../linear/outputs.ts';
import type { Encoder, ProgressOptions } from '../linear/site.ts';
import type { ModelSession } from '../model-session.ts';
import { addLossGradient, windowLogits, type HeadShape } from './dense-head.ts';
import { wordLogits } from '../../model/heads/word-head.ts';
import { wordSourcesOf } from '../../model/heads/word-scopes.ts';

/** Returns true if the head is a new linear layer, applied to one vector per window. */
export function hasLinearHead({ head }: Pick<ModelDefinition, 'head'>): boolean {
  return head.kind === 'classification' && head.pooling !== 'own' && head.pooling !== 'tokens' && !head.isPublished;
}

/** Returns true if a linear head is the only trained part of the model. */
export function isLinearProbe(definition: ModelDefinition): boolean {
  return hasLinearHead(definition) && definition.parameters.length === definition.headParameterNames.size;
}

/** Returns a copy of a head with `by` added to its bias. */
export function shifted(head: Float64Array, by: ArrayLike<number>): Float64Array {
  const bias = head.length - by.length;
  return head.map((value, at) => (at < bias ? value : value + (by[at - bias] ?? 0)));
}

/** The rest of the shared direction is kept, because it stands in for the bias that a decoder's head lacks. */
const removedShare = 0.95;

/** Subtracts from each label's weights most of their component along a unit vector. */
function removeDirection(head: Float64Array, { width, classes }: HeadShape, direction: readonly number[]): void {
  for (let label = 0; label < classes; label++) {
    const weights = head.subarray(label * width, (label + 1) * width);
    let along = 0;
    for (let at = 0; at < width; at++) along += (weights[at] ?? 0) * (direction[at] ?? 0);
    for (let at = 0; at < width; at++) weights[at] = (weights[at] ?? 0) - removedShare * along * (direction[at] ?? 0);
  }
}

const textsAtOnce = 64;

/** Vectors are read most often, so they get more memory than other stores before they overflow to the disk. */
export const maxHeldVectorBytes = 3 * maxHeldBytes;

/** The vectors of texts under one set of parameters. */
class Reading {
  readonly parameters: Float32Array;
  readonly #store = new RowStore<{ readonly values: Float32Array }>(['values'], maxHeldVectorBytes);
  readonly #rows = new WeakMap<EncodedText, { readonly values: Float32Array }>();

  constructor(parameters: Float32Array) {
    this.parameters = parameters;
  }

  has(text: EncodedText): boolean {
    return this.#rows.has(text);
  }

  get(text: EncodedText): Float32Array {
    return expectDefined(this.#rows.get(text), 'vectors').values;
  }

  set(text: EncodedText, values: Float32Array): void {
    this.#rows.set(text, this.#store.keep({ values }));
  }
}

export class FrozenModel {
  readonly session: ModelSession;
  readonly initial: Float32Array;
  readonly features: HeadShape;
  readonly labelSpace: LabelSpace;
  /** True for a decoder. `headOf` then gives a bias of zero, and `withHead` ignores the bias. */
  readonly lacksBias: boolean;
  /** The interface through which the linear stage uses this model. */
  readonly encoder: Encoder;
  readonly #vectors: Reading;
  /** The cached vectors of the most recently requested fine-tuned adapter. */
  #tuned: Reading | null = null;
  readonly #keywordLogits = new WeakMap<EncodedText, Float32Array>();

  /**
   * Wraps a session.
   * @param session Its model must satisfy `hasLinearHead`.
   * @param initial The parameters that training starts from.
   */
  constructor(session: ModelSession, initial: Float32Array) {
    const { head, config } = session.definition;
    if (head.kind !== 'classification' || !hasLinearHead(session.definition)) throw new TypeError('no linear head');
    this.session = session;
    this.initial = initial;
    this.#vectors = new Reading(initial);
    this.lacksBias = head.module === 'score';
    this.features = { width: config.hiddenSize, classes: head.classes };
    this.labelSpace = { classes: head.classes, isMultiLabel: head.isMultiLabel === true };
    this.encoder = {
      width: config.hiddenSize,
      vectors: async (texts, progress) => {
        await this.read(texts, progress);
        return lazyMap(texts, (text) => this.vectorsOf(text));
      },
      logits: (adapter, ...rest) => this.logitsAt(flatParameters(session.definition.layout, adapter), ...rest),
    };
  }

  isRead(text: EncodedText): boolean {
    return this.#vectors.has(text);
  }

  /** Encodes and caches the texts that are not cached yet. @throws Failure cancelled, engine-failed. */
  async read(texts: readonly EncodedText[], progress: ProgressOptions = {}): Promise<void> {
    await this.#read(this.#vectors, texts, progress);
  }

  async #read(vectors: Reading, texts: readonly EncodedText[], progress: ProgressOptions) {
    const missing = [...new Set(texts)].filter((text) => !vectors.has(text));
    for (let start = 0; start < missing.length; start += textsAtOnce) {
      const some = missing.slice(start, start + textsAtOnce);
      const read = await this.session.vectors(some, vectors.parameters, progress.signal);
      for (const [place, text] of some.entries()) vectors.set(text, expectDefined(read[place], 'vectors'));
      progress.onHeartbeat?.();
      progress.onRead?.(start + some.length, missing.length);
    }
  }

  /**
   * Returns the vectors of texts under any parameters. A text is encoded again only if more than the head has changed.
   * @throws Failure cancelled, engine-failed.
   */
  async vectorsAt(
    parameters: Float32Array,
    texts: readonly EncodedText[],
    progress: ProgressOptions = {},
  ): Promise<Pick<Reading, 'get'>> {
    const body = parameters.subarray(0, this.#headStart);
    const fits = (reading: Reading | null) => body.every((value, at) => value === reading?.parameters[at]);
    const reading = [this.#vectors, this.#tuned].find(fits) ?? (this.#tuned = new Reading(parameters.slice()));
    await this.#read(reading, texts, progress);
    return reading;
  }

  /** Returns the logits of texts under any parameters. @throws Failure cancelled, engine-failed. */
  async logitsAt(
    parameters: Float32Array,
    texts: readonly EncodedText[],
    progress: ProgressOptions = {},
  ): Promise<readonly Float64Array[]> {
    const [head, { features }] = [this.headOf(parameters), this];
    const vectors = await this.vectorsAt(parameters, texts, progress);
    return texts.map((text) => poolWindows(windowLogits(features, vectors.get(text), head), features.classes).logits);
  }

  /** Returns the cached vectors of a text. `read` must have been called for it. */
  vectorsOf(text: EncodedText): Float32Array {
    return this.#vectors.get(text);
  }

  get #headStart(): number {
    return this.initial.length - (this.features.width + (this.lacksBias ? 0 : 1)) * this.features.classes;
  }

  headOf(parameters: Float32Array): Float64Array {
    const head = new Float64Array((this.features.width + 1) * this.features.classes);
    head.set(parameters.subarray(this.#headStart));
    return head;
  }

  /** Returns a copy of `parameters` with this head. */
  withHead(head: Float64Array, parameters = this.initial): Float32Array {
    const all = parameters.slice();
    all.set(head.subarray(0, all.length - this.#headStart), this.#headStart);
    return all;
  }

  /**
   * Returns the class-weighted mean loss of cached texts and its gradient, which is zero outside the head.
   * @param offsets They are added to the logits.
   */
  headStep(texts: readonly EncodedText[], weights: readonly number[], offsets: Float32Array, parameters: Float32Array) {
    const head = shifted(this.headOf(parameters), offsets);
    const sum = new Float64Array(head.length);
    const rows = texts.map((text) => ({ row: this.vectorsOf(text), target: text.target }));
    const loss = addLossGradient(this.features, rows, weights, head, sum) / texts.length;
    const mean = sum.map((slope) => slope / texts.length);
    return { loss, gradients: this.withHead(mean, new Float32Array(parameters.length)) };
  }

  /** Returns the logits of the model's fixed keywords, which the head must learn to correct. */
  #keywordLogitsOf(text: EncodedText): Float32Array | null {
    const { words } = this.session.definition;
    if (words === null) return null;
    const logits = this.#keywordLogits.get(text) ?? Float32Array.from(wordLogits(words, wordSourcesOf(text) ?? []));
    this.#keywordLogits.set(text, logits);
    return logits;
  }

  /** For each group of cached texts, clips the head's mean gradient and adds it to `sum`. Returns the sum of the groups' mean losses. */
  addClippedGradients(
    groups: readonly (readonly EncodedText[])[],
    { clipNorm, fixedLabel, sharedDirection }: Omit<DpSchedule, 'sampleRate' | 'steps'>,
    parameters: Float32Array,
    sum: Float32Array,
  ): number {
    const head = this.headOf(parameters);
    const weights = Array.from({ length: this.features.classes }, () => 1);
    const [own, all] = [new Float64Array(head.length), new Float64Array(sum.length - this.#headStart)];
    let loss = 0;
    for (const texts of groups) {
      const rows = texts.map((text) => ({
        row: this.vectorsOf(text),
        target: text.target,
        offsets: this.#keywordLogitsOf(text),
      }));
      loss += addLossGradient(this.features, rows, weights, head, own.fill(0)) / texts.length;
      clearLabel(own, fixedLabel);
      if (sharedDirection) removeDirection(own, this.features, sharedDirection);
      let squares = 0;
      // A head without a bias is shorter than `own`, and the rest must not count towards the norm.
      for (let at = 0; at < all.length; at++) squares += (own[at] ?? 0) * (own[at] ?? 0);
      const factor = Math.min(1 / texts.length, clipNorm / Math.sqrt(squares));
      for (let at = 0; at < all.length; at++) all[at] = (all[at] ?? 0) + factor * (own[at] ?? 0);
    }
    for (const [at, value] of all.entries()) sum[this.#headStart + at] = (sum[this.#headStart + at] ?? 0) + value;
    return loss;
  }
}
