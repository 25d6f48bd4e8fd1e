// Wraps a weight store so that its linear layers appear as 4-bit groups, quantising them when they are read. Other matrices, such as
// embeddings, become int8 rows, and vectors are unchanged.

import { elementCount } from '../../base/named-tensors.ts';
import {
  dequantiseGroups,
  fitsGroups,
  int4Grouping,
  quantiseGroups,
  type WeightGroups,
} from '../../engine/weight-groups.ts';
import { allocateFloats } from './float-buffer.ts';
import { withInt8Rows } from './int8-store.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

/** @param linears The names of the linear layers' weight matrices. Those whose shape allows it are quantised to 4 bits. */
export function withInt4Groups(store: WeightStore, linears: ReadonlySet<string>): WeightStore {
  const others = withInt8Rows(store);
  const isGrouped = (name: string): boolean => linears.has(name) && fitsGroups(store.tensors.get(name)?.shape ?? []);
  const tensors = new Map(
    [...others.tensors].map(([name, info]): [string, WeightInfo] => [
      name,
      isGrouped(name) ? { ...info, format: 'INT4_GROUPS' } : info,
    ]),
  );
  const groups = (name: string): WeightGroups | null => {
    if (!isGrouped(name)) return null;
    const stored = store.groups?.(name) ?? null;
    return stored?.grouping === int4Grouping
      ? stored
      : quantiseGroups(store.read(name), tensors.get(name)?.shape[0] ?? 0);
  };
  return {
    tensors,
    groups,
    int8Rows: (name) => (isGrouped(name) ? null : others.int8Rows(name)),
    read(name, shared = false) {
      const found = groups(name);
      const shape = tensors.get(name)?.shape ?? [];
      if (found === null) return others.read(name, shared);
      const values = allocateFloats(elementCount(shape), shared);
      dequantiseGroups(found, values);
      return values;
    },
    close: () => store.close(),
  };
}
