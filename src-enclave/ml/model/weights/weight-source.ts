// Adapts a weight store for the engine. Tensors stored as float32 can be memory-mapped, and the others are read into shared memory. A
// matrix that is too large for one array is offered in pieces, each under a name of its own.

import { elementCount } from '../../../common/base/named-tensors.ts';
import type { WeightSource } from '../../engine/executor.ts';
import { maxFloats, type FloatMemory } from './float-buffer.ts';
import { isBlockFormat } from './gguf-blocks.ts';
import { rowRanges, storedRows } from './row-ranges.ts';
import type { RowRange, WeightStore } from './weight-store.ts';
import { groupingOfFormat } from './weight-bytes.ts';

/** Splits a name such as `lm_head.weight@0-64` into the tensor's name and its rows. */
function parsed(name: string): readonly [tensor: string, rows: RowRange | undefined] {
  const [, tensor, from, to] = /^(.+)@(\d+)-(\d+)$/.exec(name) ?? [];
  return tensor === undefined ? [name, undefined] : [tensor, { from: Number(from), to: Number(to) }];
}

/** @param maxValues A matrix with more values is offered in pieces of about half this size. */
export function weightSource(store: WeightStore, maxValues = maxFloats): WeightSource {
  const read = (name: string, memory: FloatMemory): Float32Array => {
    const [tensor, rows] = parsed(name);
    return store.read(tensor, memory, rows);
  };
  return {
    region: (name) => {
      const [tensor, rows] = parsed(name);
      const { region, shape = [] } = store.tensors.get(tensor) ?? {};
      if (!region) return null;
      const { offset, byteLength } = storedRows({ ...region, shape }, rows);
      return { path: region.path, offset, byteLength };
    },
    read: (name) => read(name, true),
    readOwn: (name, reused) => read(name, reused ?? false),
    int8Rows: (name) => store.int8Rows(...parsed(name)),
    isRounded: (name) => {
      const format = store.tensors.get(parsed(name)[0])?.format ?? 'F32';
      return format === 'INT8_ROWS' || groupingOfFormat(format) !== null;
    },
    groups: (name) => store.groups?.(...parsed(name)) ?? null,
    pieces: (name, keepsGroups) => {
      const { shape = [], format = 'F32' } = store.tensors.get(name) ?? {};
      // Groups take one byte for each value, instead of four.
      const limit = keepsGroups && isBlockFormat(format) ? 4 * maxValues : maxValues;
      if (shape.length !== 2 || elementCount(shape) <= limit) return null;
      return rowRanges(shape, maxValues / 2).map((rows) => ({ ...rows, name: `${name}@${rows.from}-${rows.to}` }));
    },
  };
}
