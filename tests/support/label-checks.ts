// Runs the linear stage on the rows of several hospitals, each of which checks its labels.

import { labelCheck } from '../../src-enclave/federation/local/label-check.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { fitLinearStage } from '../../src-enclave/ml/training/linear/fit-linear.ts';
import type { Encoder } from '../../src-enclave/ml/training/linear/site.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';
import { initialAdapter, linearTask, type Shape } from './linear-rows.ts';

/** Returns the labels that each hospital suspects. The sums are those of one site with all rows, which gives the same totals. */
export async function checkedLabels(shape: Shape, hospitals: readonly (readonly EncodedText[])[], encoder: Encoder) {
  const all = new LinearSite({ ...shape, encoder, train: hospitals.flat() });
  const checks = hospitals.map((train) => ({
    check: labelCheck({ ...shape, encoder, train }),
    found: new Set<number>(),
  }));
  const weight = { shape: [shape.classes, encoder.width], values: new Float32Array(shape.classes * encoder.width) };
  const fit = fitLinearStage(linearTask(shape), new Map([...initialAdapter(shape), ['weight', weight]]), true);
  for (
    let next = fit.next();
    next.done !== true && next.value.query.kind !== 'blend';
    next = fit.next(await all.contribute(next.value, {}))
  )
    for (const { check, found } of checks) for (const label of await check(next.value)) found.add(label);
  return checks.map(({ found }) => [...found]);
}
