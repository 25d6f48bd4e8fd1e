// The linear stage gives the same bits on worker threads as on one thread.

import { expect, it } from 'vitest';
import { sumInParallel } from '../../../src-enclave/common/base/parallel/in-parallel.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { fitAtSite } from '../../../src-enclave/ml/training/fields/fit-at-site.ts';
import { fitLinearStage } from '../../../src-enclave/ml/training/linear/fit-linear.ts';
import { gradientJob, wordLogitsOf } from '../../../src-enclave/ml/training/linear/site-jobs.ts';
import { LinearSite } from '../../../src-enclave/ml/training/linear/text-site.ts';
import { codedRows } from '../../support/coded-rows.ts';
import { filledTexts, surgeryForm } from '../../support/filled-forms.ts';
import { initialAdapter, linearRows, linearTask, shapes, toyEncoder } from '../../support/linear-rows.ts';
import { expectSameWithWorkers } from '../../support/with-threads.ts';
import { cacheAssertions } from '../../support/cached-assertions.ts';

cacheAssertions();

it.each([
  ['few', shapes['multi-label'], linearRows(shapes['multi-label'], 120), ['ratios', 'gradient']],
  ['many', { classes: 35, isMultiLabel: true, revision: 5 }, codedRows(35, 120), ['column-gradient', 'column-blend']],
] as const)('fits %s labels', async (_, shape, rows, jobs) => {
  const train = rows.map((row, at) => ({ ...row, person: `p${at % 100}` }));
  const { logits } = await expectSameWithWorkers(['terms', 'features', 'word-logits', ...jobs], async () => {
    const site = new LinearSite({ ...shape, train, encoder: toyEncoder });
    const { model, baseline } = await site.run(fitLinearStage(linearTask(shape), initialAdapter(shape), true));
    return { model, logits: await wordLogitsOf(expectDefined(baseline, 'baseline').words, train, {}) };
  });
  expect(logits[0]).not.toEqual(logits[1]);
});

it('fits an extractor', async () => {
  const { terms } = await expectSameWithWorkers(['terms', 'candidates', 'profile'], () =>
    fitAtSite(surgeryForm, filledTexts(30), {}),
  );
  expect(terms.length).toBeGreaterThan(0);
});

it('repeats a sum that is too large to be exact', async () => {
  const context = {
    outputs: { ...shapes.binary, positive: 1 },
    weights: { matrix: Float32Array.of(0.3, 0.1), columns: 1 },
    labelWeights: Float32Array.of(1, 1),
    units: 2 ** 60,
  };
  const items = Array.from({ length: 500 }, (_, row) => Math.sin(row));
  const inputOf = (value: number) => ({
    targets: [],
    fold: 0,
    windows: [{ places: Int32Array.of(0), values: Float32Array.of(value) }],
  });
  const [, gradient] = await expectSameWithWorkers(['gradient'], () =>
    sumInParallel(gradientJob, context, { items, inputOf }),
  );
  expect(gradient[1]).toBeGreaterThan(2 ** 53);
});
