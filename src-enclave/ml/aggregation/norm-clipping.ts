// Norm clipping (Sun et al., arXiv 1911.07963, section 4): Δ ← Δ · min(1, limit / ‖Δ‖), where Δ is a hospital's update since the start of
// the round. It bounds how far one hospital can move the shared adapter, whatever it sends.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';

/** Returns ‖tensors − start‖ over all values, computed in float64. A null `start` means zeros, as for gradients. */
export function changeNorm(start: NamedTensors | null, tensors: NamedTensors): number {
  let sum = 0;
  for (const [name, { values }] of tensors) {
    const from = start === null ? null : expectDefined(start.get(name), name).values;
    for (let index = 0; index < values.length; index++) sum += ((values[index] ?? 0) - (from?.[index] ?? 0)) ** 2;
  }
  return Math.sqrt(sum);
}

/** Scales the update from `start` down to a norm of `limit`. Returns `tensors` itself if the update is already within the limit. */
export function clipChange(
  start: NamedTensors | null,
  tensors: NamedTensors,
  limit: number,
  norm = changeNorm(start, tensors),
): NamedTensors {
  if (norm <= limit) return tensors;
  const factor = limit / norm;
  return new Map(
    [...tensors].map(([name, { shape, values }]): [string, NamedTensor] => {
      const from = start === null ? null : expectDefined(start.get(name), name).values;
      const clipped = Float32Array.from(values, (value, index) => {
        const begin = from?.[index] ?? 0;
        return begin + factor * (value - begin);
      });
      return [name, { shape, values: clipped }];
    }),
  );
}
