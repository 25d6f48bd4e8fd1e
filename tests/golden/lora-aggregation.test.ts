// Exact averages of LoRA against own float64 arithmetic, at 1e-10: the stack, its best approximations, and factors of which
// one is the same everywhere.

import { describe, expect, it } from 'vitest';
import { z } from 'zod';

import { federatedAverage } from '../../src-enclave/ml/aggregation/fedavg.ts';
import { nearestOfRank, stackFactors, type Factors } from '../../src-enclave/ml/aggregation/lora-product.ts';
import { goldenJson, goldenNames } from '../support/golden.ts';
import { aggregationFile } from '../support/golden-aggregation.ts';

const caseNames = goldenNames('agg')
  .filter((file) => /^lora_.*\.safetensors$/.test(file))
  .map((file) => file.replace('.safetensors', ''));
const stackCases = caseNames.filter((name) => !name.includes('ffa'));
const heldCases = caseNames.filter((name) => name.includes('ffa'));

/** B·A, row by row. */
function product({ b, a }: Factors): number[] {
  const [outputs = 0, inputs = 0] = [b[0]?.length, a[0]?.length];
  return Array.from({ length: outputs * inputs }, (_, place) =>
    b.reduce((sum, column, k) => sum + (column[Math.floor(place / inputs)] ?? 0) * (a[k]?.[place % inputs] ?? 0), 0),
  );
}

/** The largest difference, as a share of the largest value. */
function difference(values: readonly number[], wanted: ArrayLike<number>): number {
  if (values.length !== wanted.length) return Infinity;
  return (
    Math.max(...values.map((value, index) => Math.abs(value - (wanted[index] ?? Number.NaN)))) /
    Math.max(...values.map(Math.abs))
  );
}

describe('golden averages of LoRA', () => {
  it('has cases', () => {
    expect(stackCases.length).toBeGreaterThan(0);
    expect(heldCases.length).toBeGreaterThan(0);
  });

  it.each(stackCases)('%s', (name) => {
    const { weights, scales, svd } = z
      .object({ weights: z.array(z.number()), scales: z.array(z.number()), svd: z.record(z.string(), z.unknown()) })
      .parse(goldenJson('agg', `${name}.json`));
    const file = aggregationFile(name);
    const stack = stackFactors(
      weights.map((weight, client) => ({
        a: file.rows(`client${client}.lora_A`),
        b: file.columns(`client${client}.lora_B`),
        factor: weight * (scales[client] ?? 0),
      })),
    );
    expect(
      difference(
        stack.a.flatMap((row) => [...row]),
        file.floats('flora_A'),
      ),
    ).toBeLessThanOrEqual(1e-12);
    expect(
      difference(
        stack.b.flatMap((column) => [...column]),
        file.columns('flora_B').flatMap((column) => [...column]),
      ),
    ).toBeLessThanOrEqual(0);
    expect(difference(product(stack), file.floats('exact_delta'))).toBeLessThanOrEqual(1e-12);
    for (const rank of Object.keys(svd))
      for (const length of [1, 0.3])
        expect(
          difference(product(nearestOfRank(stack, Number(rank), length)), file.floats(`svd_rank${rank}_delta`)),
        ).toBeLessThanOrEqual(1e-10);
  });

  it.each(heldCases)('%s: the plain mean of one factor is exact while the other is frozen', (name) => {
    const { num_examples: examples } = z
      .object({ num_examples: z.array(z.int()) })
      .parse(goldenJson('agg', `${name}.json`));
    const file = aggregationFile(name);
    const mean = (tensor: string): Float32Array => {
      const average = federatedAverage(
        examples.map((count, client) => {
          const values = Float32Array.from(file.floats(`client${client}.${tensor}`));
          return {
            participant: `${client}`,
            examples: count,
            tensors: new Map([['x', { shape: [values.length], values }]]),
          };
        }),
      );
      return average.get('x')?.values ?? new Float32Array();
    };
    expect(difference([...mean('lora_B')], file.floats('ffa_B'))).toBeLessThanOrEqual(1e-6);
    expect(difference([...mean('rolora_A_round2')], file.floats('rolora_A_after_round2'))).toBeLessThanOrEqual(1e-6);
    expect(
      difference(product({ b: file.columns('ffa_B'), a: file.rows('A0') }), file.floats('ffa_delta')),
    ).toBeLessThanOrEqual(1e-12);
  });
});
