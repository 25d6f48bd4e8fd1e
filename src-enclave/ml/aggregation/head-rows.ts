// Averages a classification head row by row. A hospital that lacks a label leaves that label's row unchanged (label-mix.ts), so each row is
// averaged only over the hospitals that trained it. A label that few hospitals have is then learned as fast as the others.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensor, NamedTensors } from '../../common/base/named-tensors.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';

/** Returns only the head tensors, averaged row by row. A row that no hospital changed keeps its value from `start`. */
export function averageTrainedRows(start: NamedTensors, contributions: readonly Contribution[]): NamedTensors {
  const heads = [...start].filter(([name]) => isHead(name));
  const sums = heads.map(([, { shape, values }]) => ({
    examples: new Float64Array(shape[0] ?? 0),
    values: new Float64Array(values.length),
  }));
  for (const { examples, tensors } of inOrderOfIds(contributions))
    for (const [index, [name, { shape, values: before }]] of heads.entries()) {
      const { values } = expectDefined(tensors.get(name), name);
      const sum = expectDefined(sums[index], name);
      const width = values.length / (shape[0] ?? 1);
      for (let row = 0; row < sum.examples.length; row++) {
        const [from, to] = [row * width, (row + 1) * width];
        if (values.subarray(from, to).every((value, place) => value === before[from + place])) continue;
        sum.examples[row] = (sum.examples[row] ?? 0) + examples;
        for (let place = from; place < to; place++)
          sum.values[place] = (sum.values[place] ?? 0) + examples * (values[place] ?? 0);
      }
    }
  return new Map(
    heads.map(([name, { shape, values }], index): [string, NamedTensor] => {
      const { examples, values: sum } = expectDefined(sums[index], name);
      const width = values.length / (shape[0] ?? 1);
      const mean = values.map((value, place) => {
        const behind = examples[Math.floor(place / width)] ?? 0;
        return behind === 0 ? value : (sum[place] ?? 0) / behind;
      });
      return [name, { shape, values: mean }];
    }),
  );
}

/** Recognises head tensors by the names that PEFT gives them. */
function isHead(name: string): boolean {
  return /^base_model\.(?:model\.)?(?:classifier|score)\.(?:weight|bias)$/.test(name);
}
