// Divides a tensor into ranges of rows, so that a large one can be read in pieces.

import { elementCount } from '../../../common/base/named-tensors.ts';
import { roundUp } from '../../../common/base/round-up.ts';
import { allocateFloats, type FloatMemory } from './float-buffer.ts';
import type { RowRange, WeightStore } from './weight-store.ts';

/** Returns ranges of about equal size and at most about `maxValues` values. They start at multiples of 32 rows, which suits every packing. */
export function rowRanges(shape: readonly number[], maxValues: number): readonly RowRange[] {
  const [rows = 1] = shape;
  const size = roundUp(rows / Math.ceil(elementCount(shape) / maxValues), 32);
  return Array.from({ length: Math.ceil(rows / size) }, (_, at) => ({
    from: at * size,
    to: Math.min(rows, (at + 1) * size),
  }));
}

export const shapeOfRows = (shape: readonly number[], rows: RowRange | undefined): readonly number[] =>
  rows ? shape.with(0, rows.to - rows.from) : shape;

/** Narrows the description of a tensor that is stored row after row to some of its rows. */
export function storedRows<
  Stored extends { readonly shape: readonly number[]; readonly offset: number; readonly byteLength: number },
>(stored: Stored, rows: RowRange | undefined): Stored {
  if (!rows) return stored;
  const rowBytes = stored.byteLength / (stored.shape[0] ?? 1);
  const [offset, byteLength] = [stored.offset + rows.from * rowBytes, (rows.to - rows.from) * rowBytes];
  return { ...stored, shape: shapeOfRows(stored.shape, rows), offset, byteLength };
}

/** Copies some rows of a tensor that is already in memory. Without `rows`, it returns `values` itself. */
export function copiedRows(
  values: Float32Array,
  shape: readonly number[],
  rows: RowRange | undefined,
  memory: FloatMemory,
): Float32Array {
  if (!rows) return values;
  const width = elementCount(shape.slice(1));
  const part = allocateFloats((rows.to - rows.from) * width, memory);
  part.set(values.subarray(rows.from * width, rows.to * width));
  return part;
}

/** Yields a tensor's values in order, about 64 MB at a time. */
export function* readInPieces(store: WeightStore, name: string, maxValues = 2 ** 24): Generator<Float32Array> {
  const shape = store.tensors.get(name)?.shape ?? [];
  if (shape.length < 2 || elementCount(shape) <= maxValues) yield store.read(name);
  else for (const rows of rowRanges(shape, maxValues)) yield store.read(name, false, rows);
}
