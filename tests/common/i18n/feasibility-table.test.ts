import { expect, it } from 'vitest';
import { describeCount } from '../../../src-enclave/common/i18n/count-messages.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { heldCount } from '../../support/screens/office-scenarios.ts';

it.each([
  [true, [22, 17], ['≈ 34', '≈ 22', '≈ 17']],
  [false, [22, 12], ['34', '22', '12']],
])('marks the counts as approximate only if they are rounded (%s)', (isRounded, byLabel, shown) => {
  const part = { rows: 34, byLabel };
  const feasibility = { training: part, test: part, people: 34, isRounded };
  const { table } = describeCount({ ...heldCount, feasibility }, sampleTerms(), 'en');
  expect(table?.rows.map((row) => row.at(-1))).toEqual(shown);
});
