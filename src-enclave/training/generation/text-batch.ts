// Runs a decoder on a batch of texts: first on the whole prompts, then on one token per text at a time. The key-value cache has a fixed
// size, so each step processes one token and one compiled program serves the whole response. In a split model, each side of the cut has its
// own such batch.

import { expectDefined } from '../../base/expect.ts';
import { roundUp } from '../../base/round-up.ts';
import type { CompiledProgram, IncrementalInputs, Program, RunOutputs } from '../../engine/executor.ts';
import { promptProgram, stepProgram, type LayerRange } from '../../model/generation-programs.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { KeyValueCache } from './key-value-cache.ts';

/** The sizes that determine a batch's shape. Both sides of a cut must use the same values. */
export type TextSizes = {
  readonly maxNewTokens: number;
  /** The minimum batch size and prompt length of the programs, so that several batches can share them. */
  readonly batch?: number | undefined;
  readonly promptTokens?: number | undefined;
};

/** A range of a model's layers, with the values of its trained parameters. */
type ReadingModel = {
  readonly definition: ModelDefinition;
  readonly layers: LayerRange;
  readonly parameters: Float32Array;
  readonly compiled: (key: string, make: () => Program) => Promise<CompiledProgram>;
};

const promptStep = 16;
const cacheStep = 64;
/** The number of prompt tokens that are processed at once. Larger matrix products are no faster. */
const promptTokensPerPass = 1024;

export class TextBatch {
  /** The maximum number of tokens that can be generated for each text. */
  readonly limit: number;
  /** The shape [batch, tokens] of the prompts, including padding. */
  readonly shape: readonly [batch: number, tokens: number];
  readonly #model: ReadingModel;
  readonly #prompts: readonly (readonly number[])[];
  readonly #lengths: number[];
  readonly #cache: KeyValueCache;
  /**
   * The number of cache positions before the text. Prompt tuning's virtual tokens are cached like real ones, whereas a prefix's keys and
   * values come from the adapter.
   */
  readonly #before: number;

  /** @param prompts Token ids. After a cut, only their lengths are used. */
  constructor(model: ReadingModel, prompts: readonly (readonly number[])[], sizes: TextSizes) {
    const { config, virtualTokens, adapterConfig, keyValue } = model.definition;
    const batch = Math.max(prompts.length, sizes.batch ?? 1);
    const longest = Math.max(sizes.promptTokens ?? 1, ...prompts.map(({ length }) => length));
    this.limit = Math.min(sizes.maxNewTokens, config.maxPositions - virtualTokens - longest);
    this.shape = [batch, roundUp(longest, promptStep)];
    this.#model = model;
    this.#prompts = prompts;
    this.#lengths = Array.from({ length: batch }, (_, row) => prompts[row]?.length ?? 1);
    this.#before = adapterConfig.kind === 'prompt' ? virtualTokens : 0;
    const capacity = roundUp(this.#before + longest + this.limit, cacheStep);
    this.#cache = new KeyValueCache(keyValue, model.layers, batch, capacity);
  }

  /**
   * Processes the prompts, and returns the next-token logits [batch, vocabulary]. Before a cut, it instead returns the hidden states
   * [batch·tokens, hidden] for the other side.
   */
  async read(hidden: Float32Array | null, signal?: AbortSignal): Promise<Float32Array> {
    const { definition, layers } = this.#model;
    const [batch, tokens] = this.shape;
    // In a split model, all prompts cross the cut in one message.
    const isCut = layers.to - layers.from < definition.config.layers;
    const together = Math.ceil(batch / Math.ceil(batch / Math.max(1, Math.floor(promptTokensPerPass / tokens))));
    if (isCut || together === batch) return await this.#readSome(0, batch, hidden, signal);
    const { vocabSize } = definition.config;
    const logits = new Float32Array(roundUp(batch, together) * vocabSize);
    for (let first = 0; first < batch; first += together)
      logits.set(await this.#readSome(first, together, null, signal), first * vocabSize);
    return logits.subarray(0, batch * vocabSize);
  }

  async #readSome(
    first: number,
    batch: number,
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
    const program = await this.#model.compiled(`prompt ${batch} ${tokens}`, () =>
      promptProgram(definition, layers, batch, tokens),
    );
    const outputs = await this.#run(
      program,
      new Map(Object.entries({ ids, mask, positions, lastRows })),
      hidden,
      signal,
    );
    this.#cache.store(outputs, () => 0, first, batch);
    return result(outputs);
  }

  /** Processes one more token for each text, with null for a text that has ended. Returns the same as `read`, with one row per text. */
  async goOn(
    next: readonly (number | null)[],
    hidden: Float32Array | null,
    signal?: AbortSignal,
  ): Promise<Float32Array> {
    const { definition, layers } = this.#model;
    const [batch] = this.shape;
    const lengths = this.#lengths;
    const before = this.#before;
    const { capacity } = this.#cache;
    const ids = Int32Array.from(lengths, (_, row) => next[row] ?? 0);
    const positions = Int32Array.from(lengths, (length) => definition.virtualTokens + length);
    const mask = new Int32Array(batch * (capacity + 1));
    for (const [row, length] of lengths.entries()) {
      mask.fill(1, row * (capacity + 1), row * (capacity + 1) + before + length);
      mask[(row + 1) * (capacity + 1) - 1] = 1;
    }
    const inputs = new Map<string, Float32Array | Int32Array>(this.#cache.inputs)
      .set('ids', ids)
      .set('positions', positions)
      .set('mask', mask);
    const program = await this.#model.compiled(`step ${batch} ${capacity}`, () =>
      stepProgram(definition, layers, batch, capacity),
    );
    const outputs = await this.#run(program, inputs, hidden, signal, this.#cache.filling);
    this.#cache.store(outputs, (row) => before + (lengths[row] ?? 0));
    for (const [row, id] of next.entries()) if (id !== null) lengths[row] = (lengths[row] ?? 0) + 1;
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
