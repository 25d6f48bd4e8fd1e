// Collects the constants of an ONNX graph without duplicates, and the dimensions that can be fed as inputs instead.

import { elementCount } from '../../../common/base/named-tensors.ts';
import type { LeafInput } from './emitted-program.ts';
import type { OnnxInitializer } from './model-writer.ts';

export class GraphConstants {
  readonly initializers = new Map<string, OnnxInitializer>();
  readonly #hasFixedSizes: boolean;
  readonly #leaves: LeafInput[];
  readonly #sizeNames = new Map<string, string>();

  constructor(hasFixedSizes: boolean, leaves: LeafInput[]) {
    this.#hasFixedSizes = hasFixedSizes;
    this.#leaves = leaves;
  }

  readonly integers = (values: readonly number[]): string => {
    const name = `i_${values.join('_')}`;
    const bytes = new Uint8Array(BigInt64Array.from(values, BigInt).buffer);
    this.initializers.set(name, { name, type: 'int64', shape: [values.length], data: { bytes } });
    return name;
  };

  /**
   * Returns the ONNX name of a list of dimensions. Unless sizes are fixed, the list becomes an input that is named by order of first use,
   * so that the model does not depend on its values.
   */
  readonly sizes = (values: readonly number[]): string => {
    if (this.#hasFixedSizes) return this.integers(values);
    const key = values.join();
    const known = this.#sizeNames.get(key);
    if (known !== undefined) return known;
    const onnxName = `sizes_${this.#sizeNames.size}`;
    this.#sizeNames.set(key, onnxName);
    const given = BigInt64Array.from(values, BigInt);
    this.#leaves.push({ kind: 'constant', onnxName, shape: [values.length], values: given });
    return onnxName;
  };

  readonly byte = (value: number): string => {
    const name = `byte_${value}`;
    this.initializers.set(name, { name, type: 'uint8', shape: [], data: { bytes: Uint8Array.of(value) } });
    return name;
  };

  readonly bytes = (name: string, shape: readonly number[], file: string): void => {
    this.initializers.set(name, {
      name,
      type: 'int8',
      shape,
      data: { file, offset: 0, byteLength: elementCount(shape) },
    });
  };

  readonly float = (value: number): string => this.#floats(`float_${value}`, [], [value]);

  readonly floatRow = (values: readonly number[]): string =>
    this.#floats(`row_${values.join('_')}`, [1, values.length], values);

  #floats(name: string, shape: readonly number[], values: readonly number[]): string {
    const bytes = new Uint8Array(Float32Array.from(values).buffer);
    this.initializers.set(name, { name, type: 'float32', shape, data: { bytes } });
    return name;
  }
}
