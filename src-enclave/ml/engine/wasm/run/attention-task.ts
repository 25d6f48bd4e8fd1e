// Computes attention in tiles (FlashAttention; Dao et al. 2022, arXiv 2205.14135). Each block of queries goes through its visible keys one
// tile at a time. Only each query's log Σ exp is kept, and the backward pass recomputes the probabilities from it. Trailing padding is
// skipped.

import { expectDefined } from '../../../../common/base/expect.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import { queryStatistics, tileRowBytes } from '../kernels/softmax-kernel.ts';
import type { AttentionStep, ScoreProduct, Heads, ProductKernels } from '../plan/steps.ts';
import { lineBytes, panelColumns, tileKeys, tileQueries, zerosAddress } from '../sizes.ts';
import { addressOf, startOf, type Kernel, type RunContext } from './thread-state.ts';

/** The score of a masked key. It is finite, so that a query that has not yet met a visible key does not produce NaN. */
const maskedScore = -1e30;

type Rows = { readonly address: number; readonly stride: number };
/** A range of queries or keys. */
type Span = { readonly first: number; readonly count: number };
type Backward = NonNullable<AttentionStep['backward']>;

/** Computes the attention for one text of the batch. */
class TextAttention {
  readonly #at: RunContext;
  readonly #step: AttentionStep;
  readonly text: number;
  readonly #floats: Float32Array;
  readonly #bias: Float32Array;
  /** The number of keys up to the last one that is not padding. `#hasGaps` is true if there is padding among them. */
  readonly #seenKeys: number;
  readonly #hasGaps: boolean;
  readonly #prefix: number;
  readonly #tile: number;

  constructor(at: RunContext, step: AttentionStep, text: number) {
    const { keys, queries } = step.sizes;
    this.#at = at;
    this.#step = step;
    this.text = text;
    this.#floats = new Float32Array(at.memory);
    this.#bias = new Float32Array(at.memory, this.#rows(step.bias, 0, 0).address, keys);
    this.#seenKeys = this.#bias.lastIndexOf(0) + 1;
    let key = 0;
    while (key < this.#seenKeys && this.#bias[key] === 0) key++;
    this.#hasGaps = key < this.#seenKeys;
    this.#prefix = keys - queries;
    this.#tile = at.scratch + queryStatistics.bytes;
  }

  #rows(tensor: Heads, head: number, first: number, text = this.text): Rows {
    const { strides } = tensor;
    const stride = strides[2] ?? 0;
    const skipped = text * (strides[0] ?? 0) + head * (strides[1] ?? 0) + first * stride;
    return { address: addressOf(this.#at, tensor) + skipped, stride };
  }

  #kernel(kernel: number): Kernel {
    return expectDefined(this.#at.kernels[kernel], 'kernel');
  }

  /** Returns one of the five scratch areas for the right operand of a product. */
  #panelsAt(place: number, words: number): Rows {
    const { tileBytes, panelsBytes } = this.#step;
    return { address: this.#tile + 2 * tileBytes + place * panelsBytes, stride: (roundUp(words, 4) + 1) * lineBytes };
  }

  /** Copies rows into panels, as the right operand of a product that sums over them. */
  #copy(place: number, { address, stride }: Rows, count: number): Rows {
    const { kernels, sizes } = this.#step;
    const panels = this.#panelsAt(place, count);
    this.#kernel(kernels.copy)(count, sizes.width, address, stride, panels.address, panels.stride);
    return panels;
  }

  /** Copies one value from each row into a contiguous array, multiplied by `factor`. */
  #gather(to: number, { address, stride }: Rows, count: number, factor = 1): void {
    const floats = this.#floats;
    for (let row = 0; row < count; row++) floats[to / 4 + row] = factor * (floats[(address + row * stride) / 4] ?? 0);
  }

  /**
   * Returns a function that fills a tile with `factor` times the dot products of the given keys and these queries.
   * @param place Which scratch area and which tile to use, 0 or 1.
   */
  #prepareScores(place: number, comparison: ScoreProduct, head: number, { first, count }: Span, factor: number) {
    const { ofQueries, ofKeys, words, stepOffset } = comparison;
    const { address, stride } = this.#rows(ofQueries, head, first);
    const { address: turned, stride: panelBytes } = this.#panelsAt(place, words);
    this.#kernel(this.#step.kernels.turn)(words, count, address, stride, turned, panelBytes);
    const panels = Math.ceil(count / panelColumns);
    const steps = turned + panels * panelBytes;
    if (stepOffset !== null) this.#gather(steps, { address: address + stepOffset, stride }, count, factor);
    const [run, tile] = [this.#kernel(comparison.kernel), this.#tile + place * this.#step.tileBytes];
    const group = this.#groupOf(head);
    return (keys: Span): void => {
      const left = this.#rows(ofKeys, group, keys.first).address;
      run(keys.count, panels, words, left, turned, panelBytes, tile, tileRowBytes, zerosAddress, 0, 0, steps, factor);
    };
  }

  #groupOf(head: number): number {
    const { heads, groups } = this.#step.sizes;
    return Math.floor((head * groups) / heads);
  }

  /** Adds the product of a tile and panels to `rows` rows of the result, or overwrites them if `isFirst`. */
  #add(
    kernels: ProductKernels,
    result: Rows,
    rows: number,
    tile: number,
    right: Rows,
    words: number,
    factor: number,
    isFirst = false,
  ): void {
    const { width } = this.#step.sizes;
    const whole = Math.floor(width / panelColumns);
    for (let first = 0; first * panelColumns < width;) {
      const [kernel, panels] = first < whole ? [kernels[0], whole] : [kernels[1], 1];
      const [from, to] = [right.address + first * right.stride, result.address + first * lineBytes];
      const [added, stride, step] = isFirst ? [zerosAddress, 0, 0] : [to, result.stride, lineBytes];
      this.#kernel(kernel)(
        rows,
        panels,
        words,
        tile,
        from,
        right.stride,
        to,
        result.stride,
        added,
        stride,
        step,
        zerosAddress,
        factor,
      );
      first += panels;
    }
  }

  /** Multiplies each row by its query's factor, which is read from offset `factors` in scratch memory. */
  #scale({ address, stride }: Rows, count: number, factors: number): void {
    this.#kernel(this.#step.kernels.scale)(
      count,
      0,
      address,
      stride,
      0,
      address,
      stride,
      0,
      this.#at.scratch + factors,
      4,
      0,
    );
  }

  #clear({ address, stride }: Rows, count: number): void {
    if (count > 0) this.#kernel(this.#step.kernels.clear)(count, 0, address, stride, 0);
  }

  /** Returns a block's queries without the text's trailing padding, and zeroes the results for that padding. */
  #block(head: number, block: number): Span {
    const { sizes, multiple, result } = this.#step;
    const first = block * tileQueries;
    const all = Math.min(tileQueries, sizes.queries - first);
    const count = Math.min(all, roundUp(Math.max(0, this.#seenKeys - this.#prefix - first), multiple));
    this.#clear(this.#rows(result, head, first + count), all - count);
    return { first, count };
  }

  /** Returns the key range of each tile in which these queries can attend to at least one key. */
  #tilesOf(queries: Span): readonly Span[] {
    const { band, multiple } = this.#step;
    const own = this.#prefix + queries.first;
    const start = Math.max(0, Math.floor((own - (band.before ?? Infinity)) / multiple) * multiple);
    const end = roundUp(Math.min(this.#seenKeys, own + queries.count + (band.after ?? Infinity)), multiple);
    const tiles: Span[] = [];
    const cut = (from: number, to: number): void => {
      for (let first = from; first < to; first += tileKeys)
        tiles.push({ first, count: Math.min(tileKeys, to - first) });
    };
    cut(band.isPrefixSeen ? 0 : start, this.#prefix);
    cut(Math.max(start, this.#prefix), end);
    return tiles;
  }

  /** Masks the scores in the tile that the queries may not attend to. */
  #maskScores(keys: Span, queries: Span): void {
    const { band } = this.#step;
    const isOpen = band.isPrefixSeen && keys.first < this.#prefix;
    const [before, after] = isOpen ? [Infinity, Infinity] : [band.before ?? Infinity, band.after ?? Infinity];
    // The index of the query that is at the same position as the tile's first key.
    const own = keys.first - this.#prefix - queries.first;
    const isInBand = own + keys.count - 1 <= after && queries.count - 1 - own <= before;
    if (isInBand && !this.#hasGaps && keys.first + keys.count <= this.#seenKeys) return;
    const floats = this.#floats;
    for (let key = 0; key < keys.count; key++) {
      const row = (this.#tile + key * tileRowBytes) / 4;
      const seenFrom = this.#bias[keys.first + key] === 0 ? Math.min(queries.count, own + key - after) : queries.count;
      for (let query = 0; query < seenFrom; query++) floats[row + query] = maskedScore;
      for (let query = Math.max(0, own + key + before + 1); query < queries.count; query++)
        floats[row + query] = maskedScore;
    }
  }

  forward(head: number, block: number): void {
    const { kernels, overKeys, scores, scale, mixed, result, logSums } = this.#step;
    const [floats, { scratch }] = [this.#floats, this.#at];
    const queries = this.#block(head, block);
    const { first, count } = queries;
    if (count === 0) return;
    const [score, output] = [this.#prepareScores(0, scores, head, queries, scale), this.#rows(result, head, first)];
    const [largest, sum] = [(scratch + queryStatistics.largest) / 4, (scratch + queryStatistics.sum) / 4];
    floats.fill(maskedScore, largest, largest + tileQueries).fill(0, sum, sum + tileQueries);
    let isFirst = true;
    for (const keys of this.#tilesOf(queries)) {
      score(keys);
      this.#maskScores(keys, queries);
      this.#kernel(kernels.softmax)(keys.count, Math.ceil(count / panelColumns), this.#tile, scratch, 0);
      if (!isFirst) this.#scale(output, count, queryStatistics.fading);
      const values = this.#copy(1, this.#rows(mixed, this.#groupOf(head), keys.first), keys.count);
      this.#add(overKeys, output, count, this.#tile, values, keys.count, 1, isFirst);
      isFirst = false;
    }
    this.#scale(output, count, queryStatistics.inverse);
    if (logSums === null) return;
    this.#kernel(kernels.logSum)(1, 0, 4 * sum, 0, 0, 4 * largest, 0, 0, 4 * sum, 0, 0);
    this.#gather(this.#rows(logSums, head, first).address, { address: 4 * sum, stride: 4 }, count);
  }

  /** Runs the backward pass for one part of a group's queries. */
  backward(backward: Backward, group: number, part: number): void {
    const { batch, heads, groups, queries, keys } = this.#step.sizes;
    const sums = part * batch + this.text;
    for (const sum of [backward.dk, backward.dv]) if (sum) this.#clear(this.#rows(sum, group, 0, sums), keys);
    const together = heads / groups;
    for (let next = part; next < together * Math.ceil(queries / tileQueries); next += backward.parts) {
      const head = group * together + (next % together);
      const block = this.#block(head, Math.floor(next / together));
      if (block.count > 0) this.#backwardBlock(backward, head, block, sums);
    }
  }

  #backwardBlock(
    { q, dy, delta, slopes, overQueries, dk, dv }: Backward,
    head: number,
    queries: Span,
    sums: number,
  ): void {
    const { kernels, overKeys, scores, mixed, result, logSums, scale, tileBytes } = this.#step;
    const [{ first, count }, { scratch }, group] = [queries, this.#at, this.#groupOf(head)];
    const own = (tensor: Heads): Rows => this.#rows(tensor, head, first);
    const score = this.#prepareScores(0, scores, head, queries, scale);
    const slope = this.#prepareScores(1, slopes, head, queries, 1);
    const [copied, copiedDy] = [this.#copy(2, own(q), count), this.#copy(3, own(dy), count)];
    this.#gather(scratch + queryStatistics.logSum, own(expectDefined(logSums ?? undefined, 'sums')), count);
    this.#gather(scratch + queryStatistics.delta, own(delta), count);
    const [probabilities, dScores, dq] = [this.#tile, this.#tile + tileBytes, own(result)];
    let isFirst = true;
    for (const keys of this.#tilesOf(queries)) {
      score(keys);
      this.#maskScores(keys, queries);
      slope(keys);
      this.#kernel(kernels.softmax)(keys.count, Math.ceil(count / panelColumns), probabilities, scratch, tileBytes);
      if (dv)
        this.#add(overQueries, this.#rows(dv, group, keys.first, sums), keys.count, probabilities, copiedDy, count, 1);
      if (dk)
        this.#add(overQueries, this.#rows(dk, group, keys.first, sums), keys.count, dScores, copied, count, scale);
      const ofKeys = this.#copy(4, this.#rows(mixed, group, keys.first), keys.count);
      this.#add(overKeys, dq, count, dScores, ofKeys, keys.count, scale, isFirst);
      isFirst = false;
    }
  }
}

export function attend(at: RunContext, step: AttentionStep & { readonly tasks: number }, task: number): void {
  const { sizes, backward, tasks } = step;
  const { batch, heads, groups } = sizes;
  if (backward) {
    const group = Math.floor(task / backward.parts);
    return new TextAttention(at, step, Math.floor(group / groups)).backward(
      backward,
      group % groups,
      task % backward.parts,
    );
  }
  const blocks = Math.ceil(sizes.queries / tileQueries);
  const all = batch * heads * blocks;
  let attention: TextAttention | undefined;
  for (let next = startOf(task, tasks, all); next < startOf(task + 1, tasks, all); next++) {
    const text = Math.floor(next / (heads * blocks));
    if (attention?.text !== text) attention = new TextAttention(at, step, text);
    // Start with the blocks that attend to the most keys, so that the threads finish together.
    attention.forward(Math.floor(next / blocks) % heads, blocks - 1 - (next % blocks));
  }
}
