import { describe, expect, it } from 'vitest';

import { datedLines, markedLetters, scoreLetters, type Kind } from '../../support/marked-letters.ts';

it('finds dates in any format, and mistakes no value, dose, score or stage for a date', () => {
  const { found, misses } = scoreLetters(datedLines());
  expect(misses).toEqual([]);
  expect(found.dates.marked).toBeGreaterThan(200);
});

// Model-labelled letters: floors, so that a change that loses something is seen. What is measured stands in docs/accuracy.md.
describe.each(['seen', 'unseen', 'ordinary'] as const)('findIdentifiers in %s letters', (file) => {
  const score = scoreLetters(markedLetters(file));

  it.each([
    ['names', 0.94],
    ['places', 0.88],
    ['dates', 0.95],
    ['others', 0.9],
  ] satisfies [Kind, number][])('finds %s', (kind, floor) => {
    const { marked, covered } = score.found[kind];
    expect(marked).toBeGreaterThan(10);
    expect(covered / marked).toBeGreaterThanOrEqual(floor);
  });

  it('wrongly flags at most one word in 300', () => {
    expect(score.wrong / score.words).toBeLessThan(1 / 300);
  });
});
