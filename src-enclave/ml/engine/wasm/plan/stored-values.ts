// Decides which values are written to memory; all others are computed inside the row kernel that needs them. A value that several kernels
// need is recomputed in each if it derives from a single tensor, as a normalised row or a sigmoid does. That is faster than storing and
// reading it, and less is kept for the backward pass.

import { inputOf, type Value } from './values.ts';

const isOfRows = ({ kind }: Value): boolean => kind === 'map' || kind === 'sum' || kind === 'max' || kind === 'lookup';

function haveSameRows({ shape: a }: Value, { shape: b }: Value): boolean {
  return Math.max(a.length, 1) === Math.max(b.length, 1) && a.slice(0, -1).every((size, axis) => size === b[axis]);
}

function canBeInside(user: Value, input: Value): boolean {
  if (user.kind === 'joined' || user.kind === 'narrowed') return isOfRows(input) || input.kind === 'number';
  if (!isOfRows(user) || user.kind === 'lookup') return false;
  return input.kind === 'number' || (isOfRows(input) && haveSameRows(user, input));
}

/** Maps each value to the single tensor that it derives from, which may be itself. Constants and dropout masks map to null. */
function originsOf(values: readonly Value[]): ReadonlyMap<Value, Value | null> {
  const origins = new Map<Value, Value | null>();
  const originOf = (value: Value): Value | null => {
    if (value.kind === 'number' || value.kind === 'draws') return null;
    if (value.kind === 'lookup') return inputOf(value, 0).kind === 'draws' ? null : value;
    if (!isOfRows(value)) return value;
    const [first = null, second = first] = value.inputs.flatMap((input) =>
      haveSameRows(value, input) ? (origins.get(input) ?? []) : [],
    );
    return first === second ? first : value;
  };
  for (const value of values) origins.set(value, originOf(value));
  return origins;
}

/** Returns the values that must be stored to compute `results`, in execution order. Views are omitted, as they need no storage. */
export function storedValues(values: readonly Value[], results: readonly Value[]): readonly Value[] {
  const origins = originsOf(values);
  const stored = new Set(results);
  /** For each fused value, the stored value whose kernel needs it. */
  const kernelOf = new Map<Value, Value | 'several'>();
  for (const value of values.toReversed()) {
    if (kernelOf.get(value) === 'several' && origins.get(value) === value) stored.add(value);
    const kernel = stored.has(value) ? value : kernelOf.get(value);
    if (kernel === undefined) continue;
    for (const input of value.inputs)
      if (canBeInside(value, input))
        kernelOf.set(input, (kernelOf.get(input) ?? kernel) === kernel ? kernel : 'several');
      else stored.add(input);
  }
  return values.filter((value) => stored.has(value) && value.kind !== 'view');
}
