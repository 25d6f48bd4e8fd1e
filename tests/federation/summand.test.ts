import { expect, it } from 'vitest';
import { vectorOf } from '../../src-enclave/common/base/named-tensors.ts';
import { readTotals, summandOf } from '../../src-enclave/federation/shared/summand.ts';

const adapterOf = (value: number) => new Map([['weight', vectorOf(Float32Array.of(value))]]);

it.each([
  [false, 0.25],
  [true, null],
])('a sum with hidden norms (%s) has the same mean, and the typical norm %s', (hidesNorm, usual) => {
  const [start, rounding] = [adapterOf(0), { hospitals: 3, mostRows: 4, hidesNorm }];
  const sum = [0.25, 0.5, 1.5]
    .map((change) => summandOf(start, { adapter: adapterOf(change), examples: 4, loss: 1 }, Infinity, rounding))
    .reduce((total, words) => total.map((word, at) => word + (words[at] ?? 0)));
  const totals = readTotals(start, sum, 3, rounding);
  expect(totals.usual).toBe(usual);
  expect(totals.adapter.get('weight')?.values[0]).toBeCloseTo(0.75, 6);
});
