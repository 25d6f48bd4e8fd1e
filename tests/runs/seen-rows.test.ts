// Test rows that say nothing about new ones.

import { expect, it } from 'vitest';
import { countOfKnownPeople, countRepeated, leakageWarnings } from '../../src-enclave/runs/plan/test-leakage.ts';
import { classTarget } from '../../src-enclave/model/objectives/objective.ts';

const text = (ids: readonly number[], person?: string) => ({
  ids: [...ids],
  typeIds: ids.map(() => 0),
  target: classTarget(0),
  ...(person === undefined ? {} : { person }),
});

it('counts each test row once that says what a row to train on says', () => {
  const train = [text([1, 2, 3]), text([1, 2, 3]), text([4]), text([5, 6])];
  const test = [text([1, 2, 3]), text([1, 2, 3]), text([3, 2, 1]), text([4, 4]), text([5, 6])];
  expect(countRepeated({ train, test })).toBe(3);
  expect(leakageWarnings({ train, test })).toEqual([
    {
      code: 'test-rows-repeated',
      message: expect.stringMatching(/^3 of 5 test rows duplicate a training row/),
    },
  ]);
});

it('counts test rows of people who have others to train on', () => {
  const train = [text([1], 'a'), text([2], 'b'), text([3])];
  const test = [text([7], 'a'), text([8], 'c'), text([9])];
  expect(countOfKnownPeople({ train, test })).toBe(1);
  expect(leakageWarnings({ train, test })[0]?.message).toMatch(
    /^1 of 3 test rows belongs to patients who are also in the training set/,
  );
});

it('is silent where a few of many rows repeat', () => {
  const test = Array.from({ length: 100 }, (_, row) => text([100 + row]));
  const train = [text([1]), text([100]), text([101])];
  expect(leakageWarnings({ train, test })).toEqual([]);
  expect(leakageWarnings({ train: [...train, text([102])], test })).toHaveLength(1);
});
