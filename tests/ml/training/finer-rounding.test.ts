import { expect, it } from 'vitest';
import { fitParts } from '../../../src-enclave/ml/training/linear/fit-parts.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import { linearRows, shapes, toyEncoder, width } from '../../support/linear-rows.ts';

/** Fits a head on the totals of many identical sites. */
async function headOf(sites: number): Promise<readonly number[]> {
  const site = new LinearSite({ ...shapes.binary, train: linearRows(shapes.binary, 1000), encoder: toyEncoder });
  const fit = fitParts({ ...shapes.binary, parts: ['head'], width, hasFolds: false });
  let next = fit.next();
  while (next.done !== true)
    next = fit.next((await site.contribute(next.value, {})).map((word) => Math.imul(word, sites)));
  return [...(next.value.parts[0]?.weights ?? [])];
}

it('fits the same head on 50 million rows as on 100,000', async () => {
  const expected = await headOf(100);
  expect(Math.hypot(...expected)).toBeGreaterThan(1);
  const found = await headOf(50_000);
  expect(Math.hypot(...found.map((weight, at) => weight - (expected[at] ?? 0)))).toBeLessThan(0.1);
});
