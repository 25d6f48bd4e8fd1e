// The checks that a hospital runs on its own data in a study.

import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { deltaWarnings, weightNote } from '../../../src-enclave/programs/hospital/describe-rows.ts';
import { swappedLabels } from '../../../src-enclave/ml/training/evaluation/swapped-labels.ts';
import { classTarget, labelsOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { checkedLabels } from '../../support/label-checks.ts';
import { linearRows, shapes, toyEncoder } from '../../support/linear-rows.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const rows = Array.from({ length: 30 }, (_, row) => row);
const binary = (scoresOf: (row: number) => number[], positives: number, shares?: number[]) =>
  swappedLabels(
    rows.map((row) => ({
      target: classTarget(Number(row < positives)),
      logits: scoresOf(row).map((score) => [0, score]),
    })),
    2,
    shares,
  );

it('suspects a swap from a reversed ranking, which may be weaker if the share of positives is mirrored', () => {
  expect(binary((row) => [row / 1000], 15)).toEqual([0, 1]);
  const given = (shares: number[]) => binary((row) => [row < 4 ? 99 : row], 25, shares);
  expect([given([0.7, 0.3]), given([0.3, 0.7])]).toEqual([[0, 1], []]);
});

it('tells a hospital if secure rounds cap its weight', () => {
  const secure = sampleTerms({
    hospitals: ['ash', 'birch', 'cedar'],
    minimumHospitals: 3,
    aggregation: { rule: 'mean', secure: true },
  });
  expect(weightNote(secure, 100_001)).toMatch(/in the first round .* capped at 100,000 rows/);
  expect([weightNote(secure, 100_000), weightNote(sampleTerms({ aggregation: 'fedavg' }), 500_000)]).toEqual([
    null,
    null,
  ]);
});

it('does not suspect a hospital for its share of positives, or if a better model ranks its rows well', () => {
  for (const positives of [0, 26, 30]) expect(binary(() => [-3], positives, [0.9, 0.1])).toEqual([]);
  expect(binary((row) => [row < 4 ? 99 : row, -row], 25, [0.7, 0.3])).toEqual([]);
});

it('suspects at most 2 of 1,000 honest hospitals if the model guesses', () => {
  const random = createRandom(1, 'guesses');
  const results = Array.from({ length: 1000 }, (_, at) => binary(() => [random.normal()], at % 30));
  expect(results.filter((labels) => labels.length > 0).length).toBeLessThanOrEqual(2);
});

/** Swaps the classes 0 and 1, or inverts label 1. */
function miscoded(row: EncodedText): EncodedText {
  const own = labelsOf(row);
  if (row.target.kind === 'class') return { ...row, target: classTarget([1, 0, 2][row.target.label] ?? 0) };
  return { ...row, target: { kind: 'labels', labels: [0, 1, 2].filter((one) => own.includes(one) !== (one === 1)) } };
}

const recipes = { ...shapes, 'the recipe for many labels': { ...shapes['multi-label'], revision: 5 } } as const;

describe.each(Object.entries(recipes))('the linear stage, %s', (_, shape) => {
  it('names the swapped labels at the one hospital that has them', async () => {
    const hospitals = [linearRows(shape, 100), linearRows(shape, 100, 100), linearRows(shape, 80, 200).map(miscoded)];
    expect(await checkedLabels(shape, hospitals, toyEncoder)).toEqual([[], [], shape.isMultiLabel ? [1] : [0, 1]]);
  });

  it('warns no honest hospital, however skewed its labels are', async () => {
    const sorted = linearRows(shape, 280, 0, 0.3).toSorted(
      (a, b) => Number(labelsOf(b).includes(1)) - Number(labelsOf(a).includes(1)),
    );
    const hospitals = [sorted.slice(0, 20), sorted.slice(20, 100), sorted.slice(100)];
    expect(await checkedLabels(shape, hospitals, toyEncoder)).toEqual([[], [], []]);
  });
});

it('warns if δ exceeds 1/(10n) for the whole study', () => {
  expect(deltaWarnings(1e-5, 2500, 4)).toEqual([]);
  expect(deltaWarnings(1e-5, 10_000, 10)[0]?.message).toContain('--delta 1e-6 suits 100,000 patients');
  expect(deltaWarnings(1e-6, 10_000, 10)).toEqual([]);
});
