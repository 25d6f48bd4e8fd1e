// Wraps a weight store and merges a LoRA into its matrices when they are read: W + scale·B·A. The sums are computed in float64 in a fixed
// order, so every computer gets the same bits. They stay float32, because quantising them again would move them away from PEFT's result.

import type { NamedTensor } from '../../../common/base/named-tensors.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

/** `a` is [rank, in] and `b` is [out, rank]. */
export type LowRankUpdate = { readonly a: NamedTensor; readonly b: NamedTensor; readonly scale: number };

/** @param updates The updates by the name of the matrix that they change. */
export function withMergedLora(store: WeightStore, updates: ReadonlyMap<string, LowRankUpdate>): WeightStore {
  return {
    tensors: new Map(
      [...store.tensors].map(([name, info]): [string, WeightInfo] => [
        name,
        updates.has(name) ? { ...info, format: 'F32', region: null } : info,
      ]),
    ),
    read(name, memory = false, rows) {
      const values = store.read(name, memory, rows);
      const update = updates.get(name);
      if (update !== undefined) addUpdate(values, update, rows?.from ?? 0);
      return values;
    },
    int8Rows: (name, rows) => (updates.has(name) ? null : store.int8Rows(name, rows)),
    close: () => store.close(),
  };
}

/** The number of ranks that `addRanks` adds in one pass over a row. */
const ranksPerPass = 8;

function addUpdate(values: Float32Array, { a, b, scale }: LowRankUpdate, firstRow: number): void {
  const [rank = 0, width = 0] = a.shape;
  const factors = new Float64Array(ranksPerPass);
  for (let first = 0; first < rank; first += ranksPerPass) {
    const count = Math.min(ranksPerPass, rank - first);
    const columns = new Float64Array(width * ranksPerPass); // [in, ranksPerPass], padded with zeros
    for (let k = 0; k < count; k++)
      for (let i = 0; i < width; i++) columns[i * ranksPerPass + k] = a.values[(first + k) * width + i] ?? 0;
    for (let row = 0; row * width < values.length; row++) {
      for (let k = 0; k < count; k++) factors[k] = scale * (b.values[(firstRow + row) * rank + first + k] ?? 0);
      addRanks(values.subarray(row * width, (row + 1) * width), columns, factors);
    }
  }
}

/** The sum is unrolled so that the factors stay in registers. Every process that loads the model runs this loop. */
function addRanks(row: Float32Array, columns: Float64Array, factors: Float64Array): void {
  const [f0 = 0, f1 = 0, f2 = 0, f3 = 0, f4 = 0, f5 = 0, f6 = 0, f7 = 0] = factors;
  for (let i = 0, at = 0; i < row.length; i++, at += ranksPerPass)
    row[i] =
      (row[i] ?? 0) +
      (f0 * (columns[at] ?? 0) + f1 * (columns[at + 1] ?? 0)) +
      (f2 * (columns[at + 2] ?? 0) + f3 * (columns[at + 3] ?? 0)) +
      (f4 * (columns[at + 4] ?? 0) + f5 * (columns[at + 5] ?? 0)) +
      (f6 * (columns[at + 6] ?? 0) + f7 * (columns[at + 7] ?? 0));
}
