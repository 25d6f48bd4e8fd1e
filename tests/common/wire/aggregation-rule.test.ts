// What a person can write for --aggregate.

import { describe, expect, it } from 'vitest';

import {
  aggregationNames,
  aggregationProblem,
  aggregationRuleSchema,
  aggregationText,
  defaultAggregation,
} from '../../../src-enclave/common/wire/aggregation-rule.ts';

describe('an aggregation rule as a user types it', () => {
  it.each([
    ['mean', defaultAggregation],
    ['fedavg', defaultAggregation],
    ['fedavg,unclipped', { rule: 'mean' }],
    ['median', { rule: 'median', clip: 2 }],
    ['trimmed-mean:2, unclipped', { rule: 'trimmed-mean', hostile: 2 }],
    ['krum', { rule: 'krum', hostile: 1, clip: 2 }],
    ['fedadam:0.02,fedprox', { rule: 'mean', clip: 2, server: { kind: 'fedadam', rate: 0.02 }, proximal: 0.01 }],
    ['most-rows:500', { rule: 'mean', clip: 2, mostRows: 500 }],
    ['secure,fedadam', { rule: 'mean', clip: 2, secure: true, server: { kind: 'fedadam', rate: 0.01 } }],
    ['median,adjusted,ffa-lora', { rule: 'median', clip: 2, adjustsLosses: true, factors: 'b' }],
  ] as const)('%s', (text, wanted) => {
    expect(aggregationText.parse(text)).toEqual(wanted);
    expect(aggregationRuleSchema.parse(wanted)).toEqual(wanted);
    expect(aggregationText.parse(aggregationNames(wanted))).toEqual(wanted);
  });

  it('is formatted again with the defaults left out', () => {
    expect(
      ['fedavg', 'krum,fedadam:0.02', 'median,unclipped'].map((text) => aggregationNames(aggregationText.parse(text))),
    ).toEqual(['mean', 'krum:1, fedadam:0.02', 'median, unclipped']);
    expect(aggregationNames('fedavg')).toBe('mean');
  });

  it.each([
    ['best', /comma-separated list of mean/],
    ['', /comma-separated list of mean/],
    ['constructor', /comma-separated list of mean/],
    ['median,krum', /another method of the same kind/],
    ['fedadam,fedyogi', /another method of the same kind/],
    ['median:2', /without a number/],
    ['krum:1.5', /parameter that is invalid for its method/],
    ['most-rows:0', /parameter that is invalid for its method/],
    ['krum:', /parameter that is invalid for its method/],
    ['fedadam:-1', /parameter that is invalid for its method/],
    ['fedprox:1:2', /comma-separated list of mean/],
  ])('refuses %j', (text, message) => {
    const { error } = aggregationText.safeParse(text);
    expect(error?.issues[0]?.message).toMatch(message);
  });
});

describe('secure aggregation', () => {
  const setting = {
    contributions: 3,
    minSecureSum: 3,
    adapter: 'lora',
    hasDora: false,
    hasLabels: true,
    isInSteps: false,
    isSplit: false,
  };
  const problem = (text: string, change: Partial<typeof setting> = {}): string | null =>
    aggregationProblem(aggregationText.parse(`${text},secure`), { ...setting, ...change });

  it.each(['mean', 'fedprox', 'fedyogi,most-rows:500', 'ffa-lora', 'rolora'])('can be combined with %s', (text) => {
    expect(problem(text)).toBeNull();
  });

  it.each(['median', 'trimmed-mean', 'krum', 'multi-krum', 'bulyan', 'lora-product', 'adjusted'])(
    'cannot be combined with %s, and says why',
    (text) => {
      expect(problem(text, { contributions: 9 })).toBe(
        `cannot combine secure with ${text}, which needs each hospital’s values: with secure aggregation, the server sees only the total`,
      );
    },
  );

  it('needs at least three hospitals in each round', () => {
    expect(problem('mean', { contributions: 2 })).toMatch(/at least 3 hospitals in every round for secure aggregation/);
    expect(problem('mean', { isInSteps: true })).toBeNull();
  });
});
