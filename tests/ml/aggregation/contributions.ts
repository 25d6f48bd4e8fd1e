// Contributions for the laws of aggregation: seeded, of any number, with LoRA factors, a head and what lies beside them.

import type { Contribution } from '../../../src-enclave/ml/aggregation/contribution.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';

export const moduleName = 'base_model.model.encoder.query';
export const headName = 'base_model.model.classifier';

const shapes: readonly (readonly [name: string, shape: readonly number[]])[] = [
  [`${moduleName}.lora_A.weight`, [2, 6]],
  [`${moduleName}.lora_B.weight`, [5, 2]],
  [`${headName}.weight`, [3, 5]],
  [`${headName}.bias`, [3]],
];

export function adapterOf(seed: number, stream = 0): NamedTensors {
  const random = createRandom(seed, 'adapter', stream);
  return new Map(
    shapes.map(([name, shape]) => {
      const length = shape.reduce((product, size) => product * size, 1);
      return [name, { shape, values: Float32Array.from({ length }, () => random.normal()) }];
    }),
  );
}

export function contributionsOf(seed: number, count: number): Contribution[] {
  return Array.from({ length: count }, (_, index) => ({
    participant: `h${index}`,
    examples: 10 + ((seed + 7 * index) % 50),
    tensors: adapterOf(seed, index + 1),
  }));
}

export const bitsOf = (tensors: NamedTensors): unknown =>
  [...tensors].map(([name, { shape, values }]) => [name, shape, [...new Uint32Array(values.slice().buffer)]]);
