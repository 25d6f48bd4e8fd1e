// A round with a hospital that stands out: what counts of it, and what is said.

import { describe, expect, it } from 'vitest';

import { combineRound } from '../../../src-enclave/ml/aggregation/combine-round.ts';
import type { Contribution } from '../../../src-enclave/ml/aggregation/contribution.ts';
import { federatedAverage } from '../../../src-enclave/ml/aggregation/fedavg.ts';
import { changeNorm } from '../../../src-enclave/ml/aggregation/norm-clipping.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { defaultAggregation, type AggregationRule } from '../../../src-enclave/common/wire/aggregation-rule.ts';
import { adapterOf, bitsOf, contributionsOf, headName } from './contributions.ts';

const start = adapterOf(9);
const honest = contributionsOf(1, 8).map((contribution) => ({ ...contribution, examples: 30 }));
const changed = (tensors: NamedTensors, change: (value: number) => number): NamedTensors =>
  new Map([...tensors].map(([name, { shape, values }]) => [name, { shape, values: values.map(change) }]));
const withLast = (tensors: NamedTensors): Contribution[] => [
  ...honest.slice(0, -1),
  { ...expectDefined(honest.at(-1), 'last'), tensors },
];

describe('combineRound', () => {
  it('equals federated averaging bit for bit when there is no outlier', () => {
    const { adapter, standouts, state } = combineRound(start, honest, defaultAggregation, null);
    expect(bitsOf(adapter)).toEqual(bitsOf(federatedAverage(honest)));
    expect(standouts).toEqual([]);
    expect(state).toBeNull();
  });

  it('excludes a huge update and reports who sent it', () => {
    const { adapter, standouts } = combineRound(
      start,
      withLast(changed(start, (value) => value + 1e4)),
      defaultAggregation,
      null,
    );
    const [found] = standouts;
    expect(standouts).toHaveLength(1);
    expect(found).toMatchObject({ participant: 'h7', kind: 'huge' });
    expect(found?.times).toBeGreaterThan(1000);
    expect(bitsOf(adapter)).toEqual(bitsOf(federatedAverage(honest.slice(0, -1))));
  });

  it('clips a large update and reports it as an outlier', () => {
    const last = expectDefined(honest.at(-1), 'last').tensors;
    const far = new Map(
      [...last].map(([name, { shape, values }]) => {
        const from = expectDefined(start.get(name), name).values;
        return [
          name,
          { shape, values: values.map((value, index) => (from[index] ?? 0) + 4 * (value - (from[index] ?? 0))) },
        ];
      }),
    );
    const { adapter, standouts } = combineRound(start, withLast(far), defaultAggregation, null);
    expect(standouts).toMatchObject([{ participant: 'h7', kind: 'large' }]);
    const [plain, honestly] = [federatedAverage(withLast(far)), federatedAverage(honest)];
    expect(changeNorm(honestly, adapter)).toBeLessThan(0.6 * changeNorm(honestly, plain));
  });

  it('does not treat a hospital with many more rows as an outlier', () => {
    const many = honest.map((contribution, index) =>
      index === 0 ? { ...contribution, examples: 16_000 } : contribution,
    );
    expect(combineRound(start, many, defaultAggregation, null).standouts).toEqual([]);
  });

  it('excludes and reports a hospital that returned the adapter unchanged', () => {
    const { adapter, standouts } = combineRound(start, withLast(start), defaultAggregation, null);
    expect(standouts).toEqual([{ participant: 'h7', kind: 'unchanged', times: 0 }]);
    expect(bitsOf(adapter)).toEqual(bitsOf(federatedAverage(honest.slice(0, -1))));
  });

  it('keeps the adapter when no hospital changed it', () => {
    const idle = honest.map((contribution) => ({ ...contribution, tensors: start }));
    expect(changeNorm(start, combineRound(start, idle, defaultAggregation, null).adapter)).toBeLessThan(1e-6);
  });

  it.each<AggregationRule>([
    { rule: 'median' },
    { rule: 'trimmed-mean', hostile: 1 },
    { rule: 'krum', hostile: 1 },
    { rule: 'multi-krum', hostile: 1 },
    { rule: 'bulyan', hostile: 1 },
  ])('$rule stays within the range of the honest updates without clipping', (how) => {
    const { adapter } = combineRound(start, withLast(changed(start, (value) => 1e6 * value)), how, null);
    for (const [name, { values }] of adapter)
      for (const [index, value] of values.entries()) {
        const own = honest.map(({ tensors }) => tensors.get(name)?.values[index] ?? 0);
        expect(value).toBeGreaterThanOrEqual(Math.min(...own));
        expect(value).toBeLessThanOrEqual(Math.max(...own));
      }
  });

  it('resumes from the state of its server optimiser as if it had not stopped', () => {
    const how: AggregationRule = { rule: 'mean', server: { kind: 'fedadam', rate: 0.01 } };
    const first = combineRound(start, honest, how, null);
    const second = combineRound(first.adapter, contributionsOf(2, 8), how, first.state);
    expect(second.state?.step).toBe(2);
    const fresh = combineRound(first.adapter, contributionsOf(2, 8), how, null);
    expect(bitsOf(fresh.adapter)).not.toEqual(bitsOf(second.adapter));
    expect(bitsOf(combineRound(first.adapter, contributionsOf(2, 8), how, first.state).adapter)).toEqual(
      bitsOf(second.adapter),
    );
  });

  it('averages a label’s row of the head only over the hospitals that trained it', () => {
    const name = `${headName}.weight`;
    const { shape, values: before } = expectDefined(start.get(name), name);
    const width = shape[1] ?? 0;
    // All but the first two hospitals lack label 2.
    const contributions = honest.map((contribution, index) => {
      if (index < 2) return contribution;
      const values = expectDefined(contribution.tensors.get(name), name).values.slice();
      values.set(before.subarray(2 * width), 2 * width);
      return { ...contribution, tensors: new Map([...contribution.tensors, [name, { shape, values }] as const]) };
    });
    const { adapter } = combineRound(start, contributions, { rule: 'mean', adjustsLosses: true }, null);
    const wanted = federatedAverage(contributions.slice(0, 2))
      .get(name)
      ?.values.subarray(2 * width);
    for (const [index, value] of (wanted ?? []).entries())
      expect(adapter.get(name)?.values[2 * width + index]).toBeCloseTo(value, 5);
  });
});
