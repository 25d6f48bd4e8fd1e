// The checks that a hospital runs on its own data in a study.

import { expect, it } from 'vitest';
import { createRandom } from '../../src-enclave/base/random.ts';
import { deltaWarnings } from '../../src-enclave/client/hospital/describe-rows.ts';
import { swappedLabels } from '../../src-enclave/training/evaluation/swapped-labels.ts';

const rows = Array.from({ length: 30 }, (_, row) => row);
const classes = (labelOf: (row: number) => number) =>
  rows.map((row) => ({ target: { kind: 'class', label: labelOf(row) } as const }));
const binary = (scoreOf: (row: number) => number, positives: number) =>
  swappedLabels(
    rows.map(scoreOf).map((score) => [1 - score, score]),
    classes((row) => Number(row < positives)),
    ['no', 'yes'],
  );

it('suspects a swap from a reversed ranking or a mirrored share of positives', () => {
  expect(binary((row) => 0.49 + row / 1000, 15)).toEqual(['no', 'yes']);
  expect(binary(() => 0.3, 26)).toEqual(['no', 'yes']);
});

it('uses the training labels if the held-out rows are too few to tell', () => {
  const probabilities = [0.2, 0.5, 0.3, 0.2, 0.55, 0.3, 0.25, 0.5, 0.3, 0.35].map((score) => [1 - score, score]);
  const texts = classes((row) => Number(row < 8)).slice(0, 10);
  const given = (positives: number) =>
    swappedLabels(
      probabilities,
      texts,
      ['no', 'yes'],
      classes((row) => Number(row < positives)),
    );
  expect([given(27), given(15)]).toEqual([['no', 'yes'], []]);
});

it('does not suspect a hospital with many positives that the model ranks well, or an undecided model', () => {
  expect(binary((row) => 0.3 - row / 1000, 26)).toEqual([]);
  expect(binary(() => 0.48, 26)).toEqual([]);
  expect(binary(() => 0.3, 0)).toEqual([]);
});

it('suspects fewer than 1% of honest hospitals if the model guesses', () => {
  const random = createRandom(1, 'guesses');
  const results = Array.from({ length: 1000 }, (_, at) => binary(() => random.integer(1000) / 1000, at % 30));
  expect(results.filter((labels) => labels.length > 0).length).toBeLessThan(10);
});

it('names the two swapped classes among three, and the inverted label of a multi-label task', () => {
  const labels = ['a', 'b', 'c'];
  const probabilities = rows.map((row) => labels.map((_, label) => (label === row % 3 ? 0.8 : 0.1)));
  expect(
    swappedLabels(
      probabilities,
      classes((row) => row % 3),
      labels,
    ),
  ).toEqual([]);
  expect(
    swappedLabels(
      probabilities,
      classes((row) => 2 - (row % 3)),
      labels,
    ),
  ).toEqual(['a', 'c']);
  const sets = rows.map((row) => ({ target: { kind: 'labels', labels: row % 3 === 1 ? [] : [1, row % 3] } as const }));
  expect(swappedLabels(probabilities, sets, labels)).toEqual(['b']);
});

it('warns if δ exceeds 1/(10n) for the whole study', () => {
  expect(deltaWarnings(1e-5, 2500, 4)).toEqual([]);
  expect(deltaWarnings(1e-5, 10_000, 10)[0]?.message).toContain('--delta 1e-6 suits 100,000 patients');
  expect(deltaWarnings(1e-6, 10_000, 10)).toEqual([]);
});
