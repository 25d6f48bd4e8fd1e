// A decoder's key-value cache, with arrays for each layer in the shape that `stepProgram` takes. It is filled in place, so each step copies
// only one token's keys and values.

import { randomUUID } from 'node:crypto';
import { expectDefined } from '../../../common/base/expect.ts';
import type { IncrementalInputs } from '../../engine/executor.ts';
import { sharedFloats } from '../../engine/parameter-layout.ts';
import type { KeyValueShape } from '../../model/adapters/prefix.ts';
import type { LayerRange } from '../../model/generation-programs.ts';

export class KeyValueCache {
  readonly capacity: number;
  readonly #shape: KeyValueShape;
  readonly #layers: readonly number[];
  #batch: number;
  #inputs: ReadonlyMap<string, Float32Array>;
  #filling: IncrementalInputs;

  /** @param spare A cache that is no longer used. Its memory is reused, because V8 is slow to free shared memory. */
  constructor(shape: KeyValueShape, { from, to }: LayerRange, batch: number, capacity: number, spare?: KeyValueCache) {
    this.capacity = capacity;
    this.#shape = shape;
    this.#batch = batch;
    const length = batch * shape.keyValueHeads * capacity * shape.headDim;
    this.#layers = Array.from({ length: to - from }, (_, index) => from + index);
    const names = this.#layers.flatMap((layer) => [`pastKey.${layer}`, `pastValue.${layer}`]);
    const zeros = (name: string): Float32Array => {
      const buffer = spare?.inputs.get(name)?.buffer;
      if (buffer && buffer.byteLength >= 4 * length) return new Float32Array(buffer, 0, length).fill(0);
      // Batches come in order of length, so a cache that has been outgrown once gets room for more.
      return sharedFloats(buffer ? Math.ceil(1.5 * length) : length).subarray(0, length);
    };
    this.#inputs = new Map(names.map((name) => [name, zeros(name)]));
    this.#filling = { id: randomUUID(), names, changes: 0, starts: new Int32Array(), length: 0 };
  }

  /** The inputs `pastKey.K` and `pastValue.K` of each layer K, with the shape [batch, kv heads, capacity, head size]. */
  get inputs(): ReadonlyMap<string, Float32Array> {
    return this.#inputs;
  }

  get filling(): IncrementalInputs {
    return this.#filling;
  }

  /** Shrinks the batch to these rows, which must be in ascending order. */
  keep(rows: readonly number[]): void {
    const length = this.#shape.keyValueHeads * this.capacity * this.#shape.headDim;
    for (const values of this.#inputs.values())
      for (const [place, row] of rows.entries()) values.copyWithin(place * length, row * length, (row + 1) * length);
    this.#inputs = new Map([...this.#inputs].map(([name, values]) => [name, values.subarray(0, rows.length * length)]));
    this.#batch = rows.length;
    this.#filling = { ...this.#filling, id: randomUUID() };
  }

  /**
   * Copies the outputs `key.K` and `value.K`, of shape [rows, kv heads, tokens, head size], into the cache. Each row is written from the
   * position that `placeOf` returns.
   * @param first The batch row that the outputs' first row belongs to. Rows beyond the batch are ignored.
   */
  store(
    outputs: ReadonlyMap<string, Float32Array>,
    placeOf: (row: number) => number,
    first = 0,
    rows = this.#batch,
  ): void {
    const { keyValueHeads, headDim } = this.#shape;
    const starts = Int32Array.from({ length: Math.min(rows, this.#batch - first) * keyValueHeads }, (_, own) => {
      const head = first * keyValueHeads + own;
      return (head * this.capacity + placeOf(Math.floor(head / keyValueHeads))) * headDim;
    });
    let length = 0;
    for (const layer of this.#layers) {
      for (const [fresh, kept] of [
        [`key.${layer}`, `pastKey.${layer}`],
        [`value.${layer}`, `pastValue.${layer}`],
      ] as const) {
        const from = expectDefined(outputs.get(fresh), fresh);
        const to = expectDefined(this.inputs.get(kept), kept);
        length = from.length / (rows * keyValueHeads);
        for (const [head, start] of starts.entries()) to.set(from.subarray(head * length, (head + 1) * length), start);
      }
    }
    this.#filling = { ...this.#filling, changes: this.#filling.changes + 1, starts, length };
  }
}
