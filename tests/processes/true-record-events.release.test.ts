// Repeats true-record.study.test.ts for everything else that can happen to a hospital during a study.

import { expect, it } from 'vitest';
import { expectTrueRecord } from '../support/federation/study-life.ts';

it.each([
  ['nothing', 'all', 'all'],
  ['swapped', 'all', 'all'],
  ['off-linear', 'all', 'all'],
  ['off-steps', 'all', 'all'],
  ['leaves-linear', 'abandoned', 'none'],
  ['away-steps', 'all', 'some'],
  ['leaves-steps', 'all', 'some'],
  ['changes-linear', 'abandoned', 'all'],
] as const)('agrees with the traffic after the event %s', async (event, linear, steps) => {
  expect(await expectTrueRecord(event)).toEqual({ linear, steps });
});

it.each([
  ['off-steps', '', 'all'],
  ['leaves-steps', '', 'none'],
  ['leaves-steps', ' --unattested', 'none'],
] as const)('agrees with the traffic of three hospitals after the event %s%s', async (event, flags, steps) => {
  expect(await expectTrueRecord(event, ['ash', 'birch'], flags)).toEqual({ linear: 'all', steps });
});
