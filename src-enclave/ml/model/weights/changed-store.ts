// Wraps a weight store and replaces some of its tensors with the versions that were trained together with an adapter.

import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { copiedRows } from './row-ranges.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

export function withChangedTensors(store: WeightStore, changed: NamedTensors): WeightStore {
  if (changed.size === 0) return store;
  const infoOf = (name: string, shape: readonly number[]): WeightInfo => ({ name, shape, format: 'F32', region: null });
  return {
    tensors: new Map([
      ...store.tensors,
      ...[...changed].map(([name, { shape }]) => [name, infoOf(name, shape)] as const),
    ]),
    read: (name, memory = false, rows) => {
      const own = changed.get(name);
      if (own === undefined) return store.read(name, memory, rows);
      return copiedRows(own.values, own.shape, rows ?? { from: 0, to: own.shape[0] ?? 1 }, memory);
    },
    int8Rows: (name, rows) => (changed.has(name) ? null : store.int8Rows(name, rows)),
    groups: (name, rows) => (changed.has(name) ? null : (store.groups?.(name, rows) ?? null)),
    close: () => store.close(),
  };
}
