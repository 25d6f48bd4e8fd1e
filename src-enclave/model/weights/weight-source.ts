// Adapts a weight store for the engine. Tensors stored as float32 can be memory-mapped, and the others are read into shared memory.

import type { WeightSource } from '../../engine/executor.ts';
import type { WeightStore } from './weight-store.ts';

export function weightSource(store: WeightStore): WeightSource {
  return {
    region: (name) => store.tensors.get(name)?.region ?? null,
    read: (name) => store.read(name, true),
    readOwn: (name) => store.read(name),
    int8Rows: (name) => store.int8Rows(name),
    groups: (name) => store.groups?.(name) ?? null,
  };
}
