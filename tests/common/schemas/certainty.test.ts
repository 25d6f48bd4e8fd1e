// Intervals against published examples, and the laws that a sentence about a result relies on.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  differenceOf,
  exactIntervalOf,
  intervalOf,
  isSignificant,
  pairedDifference,
} from '../../../src-enclave/common/schemas/results/confidence-intervals.ts';

const rounded = ({ low, high }: { readonly low: number; readonly high: number }) => [
  Number(low.toFixed(4)),
  Number(high.toFixed(4)),
];

describe('the confidence interval of a proportion', () => {
  it('is Wilson’s, which keeps a width when all rows are correct', () => {
    // Newcombe, Statistics in Medicine 17 (1998), 857-872, table I: 81/263, 15/148, 0/20, 1/29.
    expect(rounded(intervalOf({ share: 81 / 263, examples: 263 }))).toEqual([0.2553, 0.3662]);
    expect(rounded(intervalOf({ share: 15 / 148, examples: 148 }))).toEqual([0.0624, 0.1605]);
    expect(rounded(intervalOf({ share: 0, examples: 20 }))).toEqual([0, 0.1611]);
    expect(rounded(intervalOf({ share: 1 / 29, examples: 29 }))).toEqual([0.0061, 0.1718]);
    expect(rounded(intervalOf({ share: 1, examples: 6 }))).toEqual([0.6097, 1]);
    expect(intervalOf({ share: 0, examples: 0 })).toEqual({ low: 0, high: 1 });
  });

  it('is the exact Clopper-Pearson interval for a sign test', () => {
    // The same table, method 5.
    expect(rounded(exactIntervalOf(81, 263))).toEqual([0.2527, 0.3676]);
    expect(rounded(exactIntervalOf(15, 148))).toEqual([0.0578, 0.1617]);
    expect(rounded(exactIntervalOf(0, 20))).toEqual([0, 0.1684]);
    expect(rounded(exactIntervalOf(1, 29))).toEqual([0.0009, 0.1776]);
  });
});

describe('the confidence interval of a difference', () => {
  it('is Newcombe’s for two independent sets of rows', () => {
    // The same journal, 873-890, table II, method 10: 56/70 - 48/80.
    const difference = differenceOf({ share: 56 / 70, examples: 70 }, { share: 48 / 80, examples: 80 });
    expect(rounded(difference)).toEqual([0.0524, 0.3339]);
  });

  it('excludes 0 for paired rows only if the exact sign test is significant', () => {
    fc.assert(
      fc.property(fc.nat(30), fc.nat(30), fc.nat(300), fc.nat(300), (onlyFirst, onlySecond, both, neither) => {
        const examples = onlyFirst + onlySecond + both + neither;
        fc.pre(examples > 0);
        const found = pairedDifference({ onlyFirst, onlySecond, examples }, (both + onlySecond) / examples);
        expect(found.low).toBeLessThanOrEqual(found.difference);
        expect(found.high).toBeGreaterThanOrEqual(found.difference);
        const differing = onlyFirst + onlySecond;
        const { low, high } = exactIntervalOf(onlyFirst, differing);
        const doesSignTestTell = differing > 0 && (low > 0.5 || high < 0.5);
        expect(isSignificant(found) && !doesSignTestTell).toBe(false);
        // Whoever is named first changes the sign alone.
        const mirrored = pairedDifference(
          { onlyFirst: onlySecond, onlySecond: onlyFirst, examples },
          (both + onlyFirst) / examples,
        );
        expect(mirrored.low).toBeCloseTo(-found.high, 9);
      }),
      { seed: 23 },
    );
  });

  it('stays wide if two models agree on every one of a few rows', () => {
    const { difference, low, high } = pairedDifference({ onlyFirst: 0, onlySecond: 0, examples: 6 }, 1);
    expect(difference).toBe(0);
    expect(low).toBeLessThan(-0.2);
    expect(high).toBeGreaterThan(0.2);
  });
});
