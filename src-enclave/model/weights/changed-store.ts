// Wraps a weight store and replaces some of its tensors with the versions that were trained together with an adapter.

import type { NamedTensors } from '../../base/named-tensors.ts';
import { allocateFloats } from './float-buffer.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

export function withChangedTensors(store: WeightStore, changed: NamedTensors): WeightStore {
  if (changed.size === 0) return store;
  const infoOf = (name: string, shape: readonly number[]): WeightInfo => ({ name, shape, format: 'F32', region: null });
  return {
    tensors: new Map([
      ...store.tensors,
      ...[...changed].map(([name, { shape }]) => [name, infoOf(name, shape)] as const),
    ]),
    read: (name, shared = false) => {
      const own = changed.get(name);
      if (own === undefined) return store.read(name, shared);
      const values = allocateFloats(own.values.length, shared);
      values.set(own.values);
      return values;
    },
    int8Rows: (name) => (changed.has(name) ? null : store.int8Rows(name)),
    groups: (name) => (changed.has(name) ? null : (store.groups?.(name) ?? null)),
    close: () => store.close(),
  };
}
