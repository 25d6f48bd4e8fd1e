// Federated averaging (McMahan et al., arXiv 1602.05629): the mean of the hospitals' adapters, weighted by example count. Sums are taken in
// float64 in the order of participant ids, so the result does not depend on the order of arrival. It is not robust: a single outlier shifts
// the mean.

import { elementCount, type NamedTensors } from '../../common/base/named-tensors.ts';
import { expectTensorsAs, inOrderOfIds, type Contribution } from './contribution.ts';

/**
 * Returns the weighted mean as new tensors, with the names, order and shapes of the contribution with the smallest id. Values are rounded
 * to float32 once, and a single contribution is returned bit for bit. Each contribution's `tensors` is read once, in turn.
 * @throws AggregationError; RangeError for an empty list.
 */
export function federatedAverage(contributions: readonly Contribution[]): NamedTensors {
  const ordered = inOrderOfIds(contributions);
  const total = ordered.reduce((sum, { examples }) => sum + examples, 0);
  let sums: ReadonlyMap<string, Sum> | null = null;
  for (const contribution of ordered) {
    const { participant, examples } = contribution;
    const { tensors } = contribution;
    expectTensorsAs(sums ?? tensors, { participant, tensors });
    sums ??= startingFrom(tensors);
    for (const [name, { values: sum }] of sums)
      add(sum, tensors.get(name)?.values ?? new Float32Array(), examples / total);
  }
  return new Map(
    [...(sums ?? [])].map(([name, { shape, values }]) => [name, { shape, values: Float32Array.from(values) }]),
  );
}

type Sum = { readonly shape: readonly number[]; readonly values: Float64Array };

function startingFrom(tensors: NamedTensors): ReadonlyMap<string, Sum> {
  // Start from -0, because adding it leaves every number unchanged, including -0 itself.
  return new Map(
    [...tensors].map(([name, { shape }]) => [
      name,
      { shape: [...shape], values: new Float64Array(elementCount(shape)).fill(-0) },
    ]),
  );
}

function add(sum: Float64Array, values: Float32Array, weight: number): void {
  for (let index = 0; index < sum.length; index++) sum[index] = (sum[index] ?? 0) + weight * (values[index] ?? 0);
}
