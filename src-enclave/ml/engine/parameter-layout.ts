// Trainable tensors are stored in one flat Float32Array, so that optimisers, journals and aggregation can process them in one loop and
// executors can bind views of it. The layout maps each name to its position.

import { elementCount, type NamedTensor, type NamedTensors } from '../../common/base/named-tensors.ts';
import { expectDefined } from '../../common/base/expect.ts';

type ParameterEntry = {
  readonly name: string;
  readonly shape: readonly number[];
  readonly offset: number;
  readonly length: number;
};
export type ParameterLayout = { readonly entries: readonly ParameterEntry[]; readonly length: number };

export function layOutParameters(shapes: Iterable<readonly [name: string, shape: readonly number[]]>): ParameterLayout {
  let length = 0;
  const entries: ParameterEntry[] = [];
  for (const [name, shape] of shapes) {
    const count = elementCount(shape);
    entries.push({ name, shape, offset: length, length: count });
    length += count;
  }
  return { entries, length };
}

/** Returns a zero-filled array that worker threads can share. */
export function sharedFloats(length: number): Float32Array {
  return new Float32Array(new SharedArrayBuffer(length * 4));
}

/** Returns the named tensors as views, which change with the flat array. */
export function viewParameters(layout: ParameterLayout, flat: Float32Array): NamedTensors {
  return new Map(
    layout.entries.map(({ name, shape, offset, length }): [string, NamedTensor] => [
      name,
      { shape, values: flat.subarray(offset, offset + length) },
    ]),
  );
}

/** Returns copies of the named tensors. */
export function splitParameters(layout: ParameterLayout, flat: Float32Array): NamedTensors {
  return new Map(
    [...viewParameters(layout, flat)].map(([name, { shape, values }]) => [name, { shape, values: values.slice() }]),
  );
}

/**
 * Writes named tensors into the flat array.
 * @throws RangeError if a name is missing or a length differs.
 */
export function joinParameters(layout: ParameterLayout, tensors: NamedTensors, flat: Float32Array): void {
  for (const { name, offset, length } of layout.entries) {
    const { values } = expectDefined(tensors.get(name), `parameter ${name}`);
    if (values.length !== length)
      throw new RangeError(`parameter ${name} has ${values.length} values, expected ${length}`);
    flat.set(values, offset);
  }
}

export function flatParameters(layout: ParameterLayout, tensors: NamedTensors): Float32Array {
  const flat = sharedFloats(layout.length);
  joinParameters(layout, tensors, flat);
  return flat;
}
