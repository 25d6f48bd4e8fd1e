// Named float32 tensors, the form in which adapter parameters pass between training, files and aggregation. Names are in insertion order,
// so code that needs a fixed order must sort them.

export type NamedTensor = { readonly shape: readonly number[]; readonly values: Float32Array };
export type NamedTensors = ReadonlyMap<string, NamedTensor>;

export const vectorOf = (values: Float32Array): NamedTensor => ({ shape: [values.length], values });

/** Returns the number of elements in a tensor of this shape, which is 1 for a scalar. */
export function elementCount(shape: readonly number[]): number {
  return shape.reduce((product, size) => product * size, 1);
}
