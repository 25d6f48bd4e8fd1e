// Helpers for coordinate-wise aggregation rules in bounded memory. One chunk of coordinates is loaded from all contributions at a time, and
// the contributions are read again for the next chunk. The chunk size does not affect the result.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { layOutParameters, splitParameters } from '../engine/parameter-layout.ts';
import { expectTensorsAs, type Contribution } from './contribution.ts';

/** The maximum number of float32 values held at once, over all contributions (64 MiB). */
const maxValuesInMemory = 2 ** 24;

/** A chunk of coordinates, with one row for each contribution. `start` is its offset from the first value of the first tensor. */
export type CoordinateChunk = { readonly start: number; readonly rows: readonly Float32Array[] };

/** Yields the coordinates chunk by chunk. `ordered` must not be empty. @throws AggregationError if names or shapes differ. */
export function* coordinateChunks(
  ordered: readonly Contribution[],
  most = maxValuesInMemory,
): Generator<CoordinateChunk, void, void> {
  const layout = layoutOf(ordered);
  const size = Math.max(1, Math.floor(most / ordered.length));
  for (let start = 0; start < layout.length; start += size) {
    const end = Math.min(layout.length, start + size);
    const rows = ordered.map((contribution) => {
      const { participant } = contribution;
      const { tensors } = contribution;
      expectTensorsAs(new Map(layout.entries.map((entry) => [entry.name, entry])), { participant, tensors });
      const row = new Float32Array(end - start);
      for (const { name, offset, length } of layout.entries) {
        const [from, to] = [Math.max(start, offset), Math.min(end, offset + length)];
        const { values } = tensors.get(name) ?? { values: new Float32Array() };
        if (from < to) row.set(values.subarray(from - offset, to - offset), from - start);
      }
      return row;
    });
    yield { start, rows };
  }
}

/** Calls `combine` for each coordinate with the values of all contributions, in order. The `column` buffer is reused, so do not keep it. */
export function combineCoordinates(
  ordered: readonly Contribution[],
  combine: (column: Float32Array) => number,
): NamedTensors {
  const layout = layoutOf(ordered);
  const result = new Float32Array(layout.length);
  const column = new Float32Array(ordered.length);
  for (const { start, rows } of coordinateChunks(ordered))
    for (let index = 0; index < (rows[0]?.length ?? 0); index++) {
      for (let row = 0; row < rows.length; row++) column[row] = rows[row]?.[index] ?? 0;
      result[start + index] = combine(column);
    }
  return splitParameters(layout, result);
}

function layoutOf([first]: readonly Contribution[]) {
  return layOutParameters([...(first?.tensors ?? [])].map(([name, { shape }]) => [name, [...shape]] as const));
}
