// Runs a decoder on a batch of texts: first on the whole prompts, then on one token per text at a time. The key-value cache has a fixed
// size, so each step processes one token and one compiled program serves the whole response. In a split model, each side of the cut has its
// own such batch.

import { expectDefined } from '../../../common/base/expect.ts';
import { roundUp } from '../../../common/base/round-up.ts';
import { sumBy } from '../../../common/base/sums.ts';
import {
  minBatchRows,
  type CompiledProgram,
  type IncrementalInputs,
  type Program,
  type RunOutputs,
} from '../../engine/executor.ts';
import { promptProgram, stepProgram, type LayerRange } from '../../model/generation-programs.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { withoutPadding } from '../../model/program-parts.ts';
import { KeyValueCache } from './key-value-cache.ts';
import { commonPrefixLength } from '../../model/tokenizer/chat-conversation.ts';

/** Returns the number of tokens with which all prompts begin. */
const sharedLength = ([first = [], ...others]: readonly (readonly number[])[]): number =>
  others.reduce((least, prompt) => Math.min(least, commonPrefixLength(first, prompt)), first.length);

/**
 * Maps the positions of a batch to the rows that a packed program computes (tensor/pack-rows.ts). A decoder's states at a position depend
 * only on the tokens up to it, so the prefix that all texts share needs its rows only once. Attention still sees every text whole, which
 * keeps the results bit-identical to those of an unpacked program. Padding refers to the first row, and attention masks it.
 * @param lengths The number of real positions of each text.
 * @param shared The number of positions, at the start of every text, that are the same as in the first text.
 */
function rowMaps(
  lengths: readonly number[],
  shared: number,
  { batch, tokens, packed }: { readonly batch: number; readonly tokens: number; readonly packed: number },
): { readonly packedRows: Int32Array; readonly gridRows: Int32Array } {
  const [packedRows, gridRows] = [new Int32Array(packed), new Int32Array(batch * tokens)];
  let row = 0;
  for (const [text, length] of lengths.entries())
    for (let at = 0; at < length; at++) {
      const isKnown = text > 0 && at < shared;
      gridRows[text * tokens + at] = isKnown ? at : row;
      if (!isKnown) packedRows[row++] = text * tokens + at;
    }
  return { packedRows, gridRows };
}

/** The sizes that determine a batch's shape. Both sides of a cut must use the same values. */
export type TextSizes = {
  readonly maxNewTokens: number;
  /** The minimum batch size and prompt length of the programs, so that several batches can share them. */
  readonly batch?: number | undefined;
  readonly promptTokens?: number | undefined;
  /** True if the caller will use `feed`. It must then itself keep each text within the model's positions. */
  readonly feedsSeveral?: boolean;
};

/** A range of a model's layers, with the values of its trained parameters. */
type ReadingModel = {
  readonly definition: ModelDefinition;
  readonly layers: LayerRange;
  readonly parameters: Float32Array;
  readonly compiled: (key: string, make: () => Program) => Promise<CompiledProgram>;
};

/** The most tokens of one text that `feed` processes, and the number that it has room for on average. */
export const maxFedTokens = 8;
const meanFedTokens = 4;
const promptStep = 16;
const cacheStep = 64;
/** The number of prompt tokens that are processed at once. Larger matrix products are no faster. */
const promptTokensPerPass = 1024;
/** The limit on the positions of one pass, counting a shared prefix for every prompt. Attention needs memory for all of them. */
const positionsPerPass = 4096;

/** How the prompts are processed: `together` in each pass. If they share a prefix, a pass computes only `packed` rows. */
type Passes = { readonly together: number; readonly shared: number; readonly packed?: number };

export class TextBatch {
  /** The maximum number of tokens that can be generated for each text. */
  readonly limit: number;
  /** The shape [batch, tokens] of the prompts, including padding. */
  readonly shape: readonly [batch: number, tokens: number];
  readonly canFeed: boolean;
  readonly cache: KeyValueCache;
  readonly #model: ReadingModel;
  readonly #prompts: readonly (readonly number[])[];
  /** The number of tokens of each text that is still computed, and its row in the whole batch. */
  #lengths: number[];
  #rows: readonly number[];
  /**
   * The number of cache positions before the text. Prompt tuning's virtual tokens are cached like real ones, whereas a prefix's keys and
   * values come from the adapter.
   */
  readonly #before: number;

  /**
   * @param prompts Token ids. After a cut, only their lengths are used.
   * @param spare The cache of a finished batch, whose memory is reused.
   */
  constructor(model: ReadingModel, prompts: readonly (readonly number[])[], sizes: TextSizes, spare?: KeyValueCache) {
    const { config, virtualTokens, adapterConfig, keyValue } = model.definition;
    const batch = Math.max(prompts.length, sizes.batch ?? 1);
    const longest = Math.max(sizes.promptTokens ?? 1, ...prompts.map(({ length }) => length));
    this.limit = Math.min(sizes.maxNewTokens, config.maxPositions - virtualTokens - longest);
    this.shape = [batch, roundUp(longest, promptStep)];
    this.#model = model;
    this.#prompts = prompts;
    this.#lengths = Array.from({ length: batch }, (_, row) => prompts[row]?.length ?? 1);
    this.#rows = [...this.#lengths.keys()];
    this.#before = adapterConfig.kind === 'prompt' ? virtualTokens : 0;
    // `feed` also stores the padding after a text's tokens.
    const room = sizes.feedsSeveral ? sizes.maxNewTokens + maxFedTokens : this.limit;
    const capacity = roundUp(this.#before + longest + room, cacheStep);
    // For several tokens, a sliding window is measured in cache slots, and the unused ones would count towards it.
    const window = config.architecture === 'rotary' ? config.sliding?.window : undefined;
    this.canFeed = sizes.feedsSeveral === true && virtualTokens + capacity + maxFedTokens <= (window ?? Infinity);
    this.cache = new KeyValueCache(keyValue, model.layers, batch, capacity, spare);
  }

  /**
   * Processes the prompts, and returns the next-token logits [batch, vocabulary]. Before a cut, it instead returns the hidden states
   * [batch·tokens, hidden] for the other side.
   */
  async read(hidden: Float32Array | null, signal?: AbortSignal): Promise<Float32Array> {
    const [[batch], passes] = [this.shape, this.#passes()];
    const { together } = passes;
    if (together === batch) return await this.#readSome(0, passes, hidden, signal);
    const { vocabSize } = this.#model.definition.config;
    const logits = new Float32Array(roundUp(batch, together) * vocabSize);
    for (let first = 0; first < batch; first += together)
      logits.set(await this.#readSome(first, passes, null, signal), first * vocabSize);
    return logits.subarray(0, batch * vocabSize);
  }

  get #isCut(): boolean {
    const { definition, layers } = this.#model;
    return layers.to - layers.from < definition.config.layers;
  }

  #passes(): Passes {
    const [batch, tokens] = this.shape;
    // In a split model, all prompts cross the cut in one message, and the other side does not know their tokens.
    if (this.#isCut) return { together: batch, shared: 0 };
    const evenly = (most: number): number => Math.ceil(batch / Math.ceil(batch / Math.max(1, Math.floor(most))));
    const shared = sharedLength(this.#prompts);
    const fitting = Math.max(promptTokensPerPass - shared, shared) / Math.max(1, tokens - shared);
    const together = evenly(Math.min(fitting, positionsPerPass / tokens));
    if (shared === 0 || together === 1) return { together: evenly(promptTokensPerPass / tokens), shared: 0 };
    const own = Array.from({ length: Math.ceil(batch / together) }, (_, pass) =>
      sumBy(this.#prompts.slice(pass * together, (pass + 1) * together), ({ length }) => length - shared),
    );
    // With fewer than `minBatchRows` rows, an executor would round differently.
    return { together, shared, packed: roundUp(this.#before + shared + Math.max(...own), minBatchRows) };
  }

  async #readSome(
    first: number,
    { together: batch, shared, packed }: Passes,
    hidden: Float32Array | null,
    signal?: AbortSignal,
  ): Promise<Float32Array> {
    const { definition, layers } = this.#model;
    const { virtualTokens, config } = definition;
    const [, tokens] = this.shape;
    const ids = new Int32Array(batch * tokens);
    const mask = new Int32Array(batch * tokens);
    const lastRows = new Int32Array(batch);
    for (let row = 0; row < batch; row++) {
      const prompt = this.#prompts[first + row] ?? [0];
      ids.set(prompt, row * tokens);
      mask.fill(1, row * tokens, row * tokens + prompt.length);
      lastRows[row] = row * tokens + prompt.length - 1;
    }
    const positions = ids.map((_, i) => Math.min(virtualTokens + (i % tokens), config.maxPositions - 1));
    // Prompts of this length are otherwise processed one at a time, and must get the same logits either way.
    const isByRow = packed !== undefined && 2 * tokens > promptTokensPerPass;
    const grid = { batch, tokens: this.#before + tokens };
    const program = await this.#model.compiled(`prompt ${batch} ${tokens} ${packed}`, () =>
      withoutPadding(promptProgram(definition, layers, batch, tokens, isByRow), { ...grid, ...(packed && { packed }) }),
    );
    const lengths = this.#prompts.slice(first, first + batch).map(({ length }) => this.#before + length);
    const maps = packed === undefined ? {} : rowMaps(lengths, this.#before + shared, { ...grid, packed });
    const outputs = await this.#run(
      program,
      new Map(Object.entries({ ids, mask, positions, lastRows, ...maps })),
      hidden,
      signal,
    );
    this.cache.store(outputs, () => 0, first, batch);
    return result(outputs);
  }

  /** Processes one more token for each text, with null for a text that has ended. Returns the same as `read`, with one row per text. */
  async advance(
    next: readonly (number | null)[],
    hidden: Float32Array | null,
    signal?: AbortSignal,
  ): Promise<Float32Array> {
    const own = this.#rows.map((row) => next[row] ?? null);
    const tokens = own.map((id) => [id ?? 0]);
    const output = await this.#advance(tokens, 1, undefined, hidden, signal);
    for (const [place, id] of own.entries()) if (id !== null) this.#lengths[place] = (this.#lengths[place] ?? 0) + 1;
    if (own.length === this.shape[0]) return output;
    const width = output.length / own.length;
    const all = new Float32Array(this.shape[0] * width);
    for (const [place, row] of this.#rows.entries())
      all.set(output.subarray(place * width, (place + 1) * width), row * width);
    return all;
  }

  /**
   * Stops computing the texts whose next token is null, once they are half of the batch. `advance` then returns zeros for them, and `feed`
   * must not be used. A split model keeps its batch, which both sides must agree on.
   */
  dropEnded(next: readonly (number | null)[]): void {
    const isOpen = (place: number): boolean => (next[this.#rows[place] ?? -1] ?? null) !== null;
    const places = [...this.#rows.keys()];
    const open = places.filter(isOpen);
    // Powers of two need few programs. ONNX Runtime would round a single row differently.
    const size = Math.max(2, 2 ** Math.ceil(Math.log2(open.length)));
    if (this.#isCut || 2 * size > places.length) return;
    const kept = [...open, ...places.filter((place) => !isOpen(place))].slice(0, size).toSorted((a, b) => a - b);
    this.cache.keep(kept);
    this.#lengths = kept.map((place) => this.#lengths[place] ?? 0);
    this.#rows = kept.map((place) => this.#rows[place] ?? 0);
  }

  /**
   * Processes several tokens of each text in one pass, and removes them from the front of its queue. It takes at least one from every queue
   * that is not empty. Returns the logits after each text's last token. It requires `canFeed`, and a model that is not split.
   */
  async feed(queues: readonly number[][], signal?: AbortSignal): Promise<Float32Array> {
    const packed = Math.max(maxFedTokens, meanFedTokens * this.shape[0]);
    const taken = this.#lengths.map((): number[] => []);
    for (let turn = 0, left = packed; turn < maxFedTokens; turn++)
      for (const [row, queue] of queues.entries())
        if (queue.length > 0 && left-- > 0) taken[row]?.push(...queue.splice(0, 1));
    const output = await this.#advance(taken, maxFedTokens, packed, null, signal);
    for (const [row, { length }] of taken.entries()) this.#lengths[row] = (this.#lengths[row] ?? 0) + length;
    return output;
  }

  /** Runs the step program on up to `tokens` new tokens of each text, and adds their keys and values to the cache. */
  async #advance(
    fresh: readonly (readonly number[])[],
    tokens: number,
    packed: number | undefined,
    hidden: Float32Array | null,
    signal?: AbortSignal,
  ): Promise<Float32Array> {
    const { definition, layers } = this.#model;
    const { virtualTokens, config } = definition;
    const [batch, { capacity }] = [this.#rows.length, this.cache];
    const lengthOf = (row: number): number => this.#lengths[row] ?? 0;
    const [ids, mask] = [new Int32Array(batch * tokens), new Int32Array(batch * (capacity + tokens))];
    for (const [row, own] of fresh.entries()) {
      const start = row * (capacity + tokens);
      ids.set(own, row * tokens);
      mask
        .fill(1, start, start + this.#before + lengthOf(row))
        .fill(1, start + capacity, start + capacity + own.length);
    }
    const positions = ids.map((_, i) =>
      Math.min(virtualTokens + lengthOf(Math.floor(i / tokens)) + (i % tokens), config.maxPositions - 1),
    );
    const lastRows = Int32Array.from(fresh, ({ length }, row) => row * tokens + Math.max(0, length - 1));
    const counts = fresh.map(({ length }) => length);
    const maps = packed === undefined ? {} : { lastRows, ...rowMaps(counts, 0, { batch, tokens, packed }) };
    const inputs = new Map<string, Float32Array | Int32Array>([
      ...this.cache.inputs,
      ...Object.entries({ ids, positions, mask, ...maps }),
    ]);
    const program = await this.#model.compiled(`step ${batch} ${capacity} ${tokens}`, () =>
      withoutPadding(stepProgram(definition, layers, batch, capacity, tokens), {
        batch,
        tokens,
        ...(packed && { packed }),
      }),
    );
    const outputs = await this.#run(program, inputs, hidden, signal, this.cache.filling);
    this.cache.store(outputs, (row) => this.#before + lengthOf(row));
    return result(outputs);
  }

  async #run(
    program: CompiledProgram,
    inputs: Map<string, Float32Array | Int32Array>,
    hidden: Float32Array | null,
    signal: AbortSignal | undefined,
    filling?: IncrementalInputs,
  ): Promise<RunOutputs['outputs']> {
    if (hidden !== null) inputs.set('hidden', hidden);
    const { parameters } = this.#model;
    return (await program.run({ inputs, parameters, dropout: { seed: 0, step: 0 }, filling }, signal)).outputs;
  }
}

function result(outputs: RunOutputs['outputs']): Float32Array {
  return expectDefined(outputs.get('logits') ?? outputs.get('hidden'), 'logits or hidden states');
}
