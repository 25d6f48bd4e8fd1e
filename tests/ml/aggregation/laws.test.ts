// What every way of combining holds, whatever it is given.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { bulyan } from '../../../src-enclave/ml/aggregation/bulyan.ts';
import { combineRound } from '../../../src-enclave/ml/aggregation/combine-round.ts';
import type { Contribution } from '../../../src-enclave/ml/aggregation/contribution.ts';
import { coordinateChunks } from '../../../src-enclave/ml/aggregation/coordinates.ts';
import { federatedAverage } from '../../../src-enclave/ml/aggregation/fedavg.ts';
import { multiKrum } from '../../../src-enclave/ml/aggregation/krum.ts';
import { averageProducts } from '../../../src-enclave/ml/aggregation/lora-product.ts';
import { coordinateMedian } from '../../../src-enclave/ml/aggregation/median.ts';
import { trimmedMean } from '../../../src-enclave/ml/aggregation/trimmed-mean.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { defaultAggregation } from '../../../src-enclave/common/wire/aggregation-rule.ts';
import { adapterOf, bitsOf, contributionsOf, moduleName } from './contributions.ts';

const rules: readonly (readonly [string, (contributions: readonly Contribution[]) => NamedTensors])[] = [
  ['the mean', federatedAverage],
  ['the median', coordinateMedian],
  ['the trimmed mean', (contributions) => trimmedMean(contributions, 2)],
  ['Krum', (contributions) => multiKrum(contributions, 1, 1)],
  ['Multi-Krum', (contributions) => multiKrum(contributions, 1, 4)],
  ['Bulyan', (contributions) => bulyan(contributions, 1)],
  ['the mean of products', averageProducts],
  ['the default', (contributions) => combineRound(adapterOf(0), contributions, defaultAggregation, null).adapter],
];

describe.each(rules)('%s', (_, combine) => {
  it('does not depend on the order of arrival, bit for bit', () => {
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 1e6 }), fc.integer({ min: 7, max: 11 }), (seed, count) => {
        const contributions = contributionsOf(seed, count);
        const arrived = createRandom(seed, 'arrival').shuffle(contributions);
        expect(bitsOf(combine(arrived))).toEqual(bitsOf(combine(contributions)));
      }),
      { numRuns: 30 },
    );
  });

  it('returns identical updates unchanged', () => {
    const own = adapterOf(5);
    const same = contributionsOf(3, 8).map((contribution) => ({ ...contribution, tensors: own }));
    // A product has many factors: those of LoRA are compared by it elsewhere.
    const compared = [...combine(same)].filter(([name]) => combine !== averageProducts || !name.startsWith(moduleName));
    const differences = compared.flatMap(([name, { values }]) =>
      [...values].map((value, index) => Math.abs(value - (own.get(name)?.values[index] ?? Number.NaN))),
    );
    expect(Math.max(...differences)).toBeLessThan(1e-6);
  });
});

describe('coordinateChunks', () => {
  it('covers every value once, whatever the chunk size', () => {
    const contributions = contributionsOf(1, 3);
    const whole = [...coordinateChunks(contributions)];
    expect(whole).toHaveLength(1);
    for (const most of [1, 7, 20, 33]) {
      const parts = [...coordinateChunks(contributions, most)];
      expect(parts.every(({ rows }) => rows.length * (rows[0]?.length ?? 0) <= Math.max(most, rows.length))).toBe(true);
      for (const [row, values] of (whole[0]?.rows ?? []).entries())
        expect(parts.flatMap(({ rows }) => [...(rows[row] ?? [])])).toEqual([...values]);
    }
  });
});
