// Checks that the server and the hospitals apply to received tensors: the agreed names and shapes, and only finite values.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';

export type ExpectedShapes = ReadonlyMap<string, readonly number[]>;

export function shapesOf(tensors: NamedTensors): ExpectedShapes {
  return new Map([...tensors].map(([name, { shape }]) => [name, shape]));
}

export function hasShapes(tensors: NamedTensors, expected: ExpectedShapes): boolean {
  if (tensors.size !== expected.size) return false;
  for (const [name, shape] of expected) {
    const own = tensors.get(name)?.shape;
    if (own?.length !== shape.length || own.some((size, axis) => size !== shape[axis])) return false;
  }
  return true;
}

export function hasOnlyFiniteValues(tensors: NamedTensors): boolean {
  // Zero times a non-finite value is NaN. Avoiding a branch for each value makes the check five times faster.
  let zero = 0;
  for (const { values } of tensors.values()) for (let i = 0; i < values.length; i++) zero += 0 * (values[i] ?? 0);
  return zero === 0;
}

export function copyOf(tensors: NamedTensors): NamedTensors {
  return new Map(
    [...tensors].map(([name, { shape, values }]) => [name, { shape: [...shape], values: values.slice() }]),
  );
}

/** Reorders the tensors to match `shapes`, so that the sender's order cannot affect any later result. */
export function inOrderOf(shapes: ExpectedShapes, tensors: NamedTensors): NamedTensors {
  return new Map([...shapes.keys()].map((name) => [name, expectDefined(tensors.get(name), name)]));
}
