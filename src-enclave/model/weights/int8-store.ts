// Wraps a weight store so that its matrices appear as int8 rows, quantising them when they are read. Vectors (biases, norms) and matrices
// that are already int8 rows are passed through unchanged.

import { dequantiseRows, quantiseRows, type Int8Rows } from '../../engine/int8-rows.ts';
import { elementCount } from '../../base/named-tensors.ts';
import { allocateFloats } from './float-buffer.ts';
import type { WeightInfo, WeightStore } from './weight-store.ts';

export function withInt8Rows(store: WeightStore): WeightStore {
  const tensors = new Map(
    [...store.tensors].map(([name, info]): [string, WeightInfo] => [
      name,
      info.shape.length === 2 ? { ...info, format: 'INT8_ROWS', region: null } : info,
    ]),
  );
  const int8Rows = (name: string): Int8Rows | null => {
    const info = tensors.get(name);
    if (info?.format !== 'INT8_ROWS') return null;
    return store.int8Rows(name) ?? quantiseRows(store.read(name), info.shape[0] ?? 0);
  };
  return {
    tensors,
    int8Rows,
    read(name, shared = false) {
      const rows = int8Rows(name);
      const info = tensors.get(name);
      if (rows === null || info === undefined) return store.read(name, shared);
      const values = allocateFloats(elementCount(info.shape), shared);
      dequantiseRows(rows, values);
      return values;
    },
    close: () => store.close(),
  };
}
