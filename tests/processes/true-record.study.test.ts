// The terms, `office follow`, the model card, the report and each hospital's summary agree with a study's traffic.
// true-record-events.release.test.ts has the other events.

import { expect, it } from 'vitest';
import { expectTrueRecord } from '../support/federation/study-life.ts';

it('tells a slow hospital and the office that it was in no training step', async () => {
  expect(await expectTrueRecord('slow')).toEqual({ linear: 'all', steps: 'none' });
});
