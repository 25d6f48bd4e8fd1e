// Keys and values of the tokens that a decoder has read, one array a layer, in the shape that stepProgram takes: filled in
// place, so that a step copies one token and no more.

import { expectDefined } from '../../base/expect.ts';
import { sharedFloats } from '../../engine/parameter-layout.ts';
import type { KeyValueShape } from '../../model/adapters/prefix.ts';
import type { LayerRange } from '../../model/generation-programs.ts';

export class KeyValueCache {
  readonly capacity: number;
  /** `pastKey.K` and `pastValue.K` of layer K, [batch, kv heads, capacity, head size]. */
  readonly inputs: ReadonlyMap<string, Float32Array>;
  readonly #shape: KeyValueShape;
  readonly #batch: number;
  readonly #layers: readonly number[];

  constructor(shape: KeyValueShape, { from, to }: LayerRange, batch: number, capacity: number) {
    this.capacity = capacity;
    this.#shape = shape;
    this.#batch = batch;
    const length = batch * shape.keyValueHeads * capacity * shape.headDim;
    this.#layers = Array.from({ length: to - from }, (_, index) => from + index);
    const names = this.#layers.flatMap((layer) => [`pastKey.${layer}`, `pastValue.${layer}`]);
    this.inputs = new Map(names.map((name) => [name, sharedFloats(length)]));
  }

  /** Takes over `key.K` and `value.K`, [batch, kv heads, tokens, head size], from a place of each row's own on. */
  store(outputs: ReadonlyMap<string, Float32Array>, placeOf: (row: number) => number): void {
    const { keyValueHeads, headDim } = this.#shape;
    for (const layer of this.#layers) {
      for (const [fresh, kept] of [
        [`key.${layer}`, `pastKey.${layer}`],
        [`value.${layer}`, `pastValue.${layer}`],
      ] as const) {
        const from = expectDefined(outputs.get(fresh), fresh);
        const to = expectDefined(this.inputs.get(kept), kept);
        const size = from.length / (this.#batch * keyValueHeads);
        for (let head = 0; head < this.#batch * keyValueHeads; head++) {
          const place = head * this.capacity + placeOf(Math.floor(head / keyValueHeads));
          to.set(from.subarray(head * size, (head + 1) * size), place * headDim);
        }
      }
    }
  }
}
