// The tensors of a golden aggregation case: `client3.0` is layer 0 of client 3, in float32 or float64.

import type { Columns } from '../../src-enclave/ml/aggregation/singular-values.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/common/base/named-tensors.ts';
import { readSafetensorsFile } from '../../src-enclave/ml/model/weights/safetensors-file.ts';
import { goldenPath } from './golden.ts';

export type AggregationFile = {
  readonly floats: (name: string) => Float64Array;
  /** The layers of a prefix, by number, as float32. */
  readonly layers: (prefix: string) => NamedTensors;
  /** All layers of a prefix, one after the other. */
  readonly flat: (prefix: string) => Float64Array;
  readonly rows: (name: string) => Columns;
  readonly columns: (name: string) => Columns;
};

export function aggregationFile(name: string): AggregationFile {
  const { tensors } = readSafetensorsFile(goldenPath('agg', `${name}.safetensors`));
  const shapeOf = (key: string): readonly number[] => expectDefined(tensors.get(key), key).shape;
  const floats = (key: string): Float64Array => {
    const tensor = expectDefined(tensors.get(key), key);
    if (tensor.dtype !== 'F64' && tensor.dtype !== 'F32') throw new TypeError(`${key} holds no floats`);
    return Float64Array.from(tensor.values);
  };
  const layersOf = (prefix: string): string[] => {
    const names: string[] = [];
    while (tensors.has(`${prefix}.${names.length}`)) names.push(`${prefix}.${names.length}`);
    if (names.length === 0) throw new TypeError(`${name} has no ${prefix}`);
    return names;
  };
  const table = (key: string, byColumn: boolean): Columns => {
    const [rows = 0, columns = 0] = shapeOf(key);
    const values = floats(key);
    return Array.from({ length: byColumn ? columns : rows }, (_, outer) =>
      Float64Array.from(
        { length: byColumn ? rows : columns },
        (__, inner) => values[byColumn ? inner * columns + outer : outer * columns + inner] ?? 0,
      ),
    );
  };
  return {
    floats,
    layers: (prefix) =>
      new Map(
        layersOf(prefix).map((key, index) => [
          String(index),
          { shape: shapeOf(key), values: Float32Array.from(floats(key)) },
        ]),
      ),
    flat: (prefix) => Float64Array.from(layersOf(prefix).flatMap((key) => [...floats(key)])),
    rows: (key) => table(key, false),
    columns: (key) => table(key, true),
  };
}
