// The server's learning rate in training in rounds. Averaging the updates of n hospitals shortens their independent parts by √n, so a few
// rounds would move the adapter much less than centralised training does (Karimireddy et al. 2020, arXiv 1910.06378, use the same √n).

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';

/** Multiplies the update from `start` to `average` by `rate`, except in the tensors named in `unchanged`. */
export function withServerRate(
  start: NamedTensors,
  average: NamedTensors,
  rate: number,
  unchanged: readonly string[],
): NamedTensors {
  return new Map(
    [...average].map(([name, { shape, values }]) => {
      const [before, extra] = [expectDefined(start.get(name), name).values, unchanged.includes(name) ? 0 : rate - 1];
      return [name, { shape, values: values.map((value, at) => value + extra * (value - (before[at] ?? 0))) }];
    }),
  );
}
