// The mean of products: nearer to what hospitals learned than the product of means, whatever their number.

import { describe, expect, it } from 'vitest';

import { federatedAverage } from '../../../src-enclave/ml/aggregation/fedavg.ts';
import { averageProducts } from '../../../src-enclave/ml/aggregation/lora-product.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { contributionsOf, headName, moduleName } from './contributions.ts';

function productOf(tensors: NamedTensors): number[] {
  const [a, b] = ['A', 'B'].map((factor) => expectDefined(tensors.get(`${moduleName}.lora_${factor}.weight`), factor));
  const [rank = 0, inputs = 0] = a?.shape ?? [];
  const outputs = b?.shape[0] ?? 0;
  return Array.from({ length: outputs * inputs }, (_, place) => {
    const [row, column] = [Math.floor(place / inputs), place % inputs];
    let sum = 0;
    for (let k = 0; k < rank; k++) sum += (b?.values[row * rank + k] ?? 0) * (a?.values[k * inputs + column] ?? 0);
    return sum;
  });
}
const distance = (left: readonly number[], right: readonly number[]): number =>
  Math.sqrt(left.reduce((sum, value, index) => sum + (value - (right[index] ?? 0)) ** 2, 0));

describe('averageProducts', () => {
  // Twelve hospitals of rank 2 have more directions than a module of 5 x 6: their factors are multiplied out on the way.
  it.each([2, 3, 12])(
    'is nearer to the mean of the products than the mean of the factors, for %i hospitals',
    (count) => {
      const contributions = contributionsOf(4, count);
      const total = contributions.reduce((sum, { examples }) => sum + examples, 0);
      const exact = contributions
        .map(({ examples, tensors }) => productOf(tensors).map((value) => (value * examples) / total))
        .reduce((sum, product) => sum.map((value, index) => value + (product[index] ?? 0)));
      const [near, plain] = [averageProducts(contributions), federatedAverage(contributions)];
      expect(distance(productOf(near), exact)).toBeLessThan(0.8 * distance(productOf(plain), exact));
      expect(near.get(`${headName}.weight`)).toEqual(plain.get(`${headName}.weight`));
    },
  );

  it('preserves the product of a single hospital', () => {
    const [own] = contributionsOf(8, 1);
    const product = productOf(expectDefined(own, 'own').tensors);
    expect(distance(productOf(averageProducts([expectDefined(own, 'own')])), product)).toBeLessThan(1e-5);
  });

  it('falls back to the mean of the factors while B is still zero', () => {
    const untrained = contributionsOf(2, 3).map((contribution) => ({
      ...contribution,
      tensors: new Map(
        [...contribution.tensors].map(([name, { shape, values }]) => [
          name,
          { shape, values: name.includes('lora_B') ? new Float32Array(values.length) : values },
        ]),
      ),
    }));
    const [result, mean] = [averageProducts(untrained), federatedAverage(untrained)];
    for (const factor of ['A', 'B']) {
      const name = `${moduleName}.lora_${factor}.weight`;
      expect(result.get(name)).toEqual(mean.get(name));
    }
  });
});
