import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sumBy, sumOf } from '../../src-enclave/common/base/sums.ts';
import { takenRows } from '../../src-enclave/federation/shared/step-rows.ts';

const stepOf = (rows: readonly number[], part: number) =>
  rows.map((own, place) => takenRows({ part, batch: 16 }, { rows, place, own }, 3));

const hospitals = fc.array(fc.oneof(fc.integer({ min: 1, max: 60 }), fc.integer({ min: 1, max: 100_000 })), {
  minLength: 3,
  maxLength: 12,
});

it('puts at least 16 rows into every sum, and at least 8 outside any one hospital', () => {
  const property = fc.property(hospitals, fc.nat(2000), (rows, part) => {
    fc.pre(sumOf(rows) >= 32 && sumOf(rows) - Math.max(...rows) >= 16);
    const step = stepOf(rows, part);
    const counts = step.map(({ count }) => count);
    expect(sumOf(counts)).toBeGreaterThanOrEqual(16);
    expect(sumOf(counts) - Math.max(...counts)).toBeGreaterThanOrEqual(8);
    expect(counts.filter((count) => count > 0).length).toBeGreaterThanOrEqual(3);
    expect(counts.every((count, place) => count <= Math.ceil((rows[place] ?? 0) / 2))).toBe(true);
    expect(stepOf(rows, part + 1).map(({ from }) => from)).toEqual(step.map(({ from, count }) => from + count));
  });
  fc.assert(property, { seed: 1, numRuns: 200, examples: [[[5000, 200, 100], 65_535]] });
});

it.each([[[400, 300, 250]], [[500, 430, 370, 310, 220, 150, 90, 60]], [[5000, 200, 100]]])(
  'weights hospitals of %j rows by their share',
  (rows) => {
    const steps = Array.from({ length: 300 }, (_, part) => stepOf(rows, part));
    for (const [place, own] of rows.entries())
      expect(sumBy(steps, (step) => step[place]?.weight ?? 0) / 300).toBeCloseTo(own / sumOf(rows), 2);
  },
);

it('gives all steps one size, so that their sizes do not show the row counts', () => {
  const sizes = Array.from({ length: 300 }, (_, part) => sumBy(stepOf([61, 47, 35], part), ({ count }) => count));
  expect(new Set(sizes)).toEqual(new Set([16]));
});
