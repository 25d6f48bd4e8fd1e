// Wraps a weight store so that its linear layers appear as 4-bit groups, quantising them when they are read. Other matrices, such as
// embeddings, become int8 rows, and vectors are unchanged.

import {
  dequantiseGroups,
  fitsGroups,
  int4Grouping,
  quantiseGroups,
  type WeightGroups,
} from '../../engine/weight-groups.ts';
import { allocateFloats } from './float-buffer.ts';
import { withInt8Rows } from './int8-store.ts';
import { shapeOfRows } from './row-ranges.ts';
import type { RowRange, WeightInfo, WeightStore } from './weight-store.ts';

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
  const groups = (name: string, rows?: RowRange): WeightGroups | null => {
    if (!isGrouped(name)) return null;
    const stored = store.groups?.(name, rows) ?? null;
    return stored?.grouping === int4Grouping
      ? stored
      : quantiseGroups(store.read(name, false, rows), shapeOfRows(tensors.get(name)?.shape ?? [], rows)[0] ?? 0);
  };
  return {
    tensors,
    groups,
    int8Rows: (name, rows) => (isGrouped(name) ? null : others.int8Rows(name, rows)),
    read(name, memory = false, rows) {
      const found = groups(name, rows);
      if (found === null) return others.read(name, memory, rows);
      const values = allocateFloats(found.steps.length, memory);
      dequantiseGroups(found, values);
      return values;
    },
    close: () => store.close(),
  };
}
