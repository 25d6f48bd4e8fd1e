import { expect, it } from 'vitest';
import { combineStep, outliersOf } from '../../src-enclave/federation/coordinators/combine-step.ts';
import { withRows, type Share } from '../../src-enclave/federation/coordinators/batch-schedule.ts';

const names = ['ash', 'birch', 'cedar'];
const clip = 2;

/** Steps in which each hospital's gradient is one number. */
function after(steps: number, gradientOf: (name: string, step: number) => number) {
  let shares = names.reduce<Share[]>(
    (known, participant) => withRows(known, { participant, rows: 40 }, { batch: 12, leastRows: 4 }),
    [],
  );
  let mean = 0;
  for (let step = 0; step < steps; step++) {
    const tensorsOf = (name: string) =>
      new Map([['w', { shape: [1], values: Float32Array.of(gradientOf(name, step)) }]]);
    const gradients = new Map(names.map((name) => [name, { examples: 4, loss: 1, tensors: tensorsOf(name) }]));
    for (const share of shares) share.due = 4;
    const combined = combineStep(shares, gradients, clip);
    shares = combined.shares;
    mean = combined.mean.get('w')?.values[0] ?? 0;
  }
  return { mean, outliers: outliersOf(shares, 1, clip) };
}

it('counts the only hospital whose gradients are not yet zero, and does not report it as an outlier', () => {
  const { outliers, mean } = after(150, (name, step) => (step < 10 ? 1 : name === 'cedar' ? 0.3 : 0));
  expect(outliers).toEqual([]);
  expect(mean).toBeGreaterThan(0);
});

it('reports a hospital as an outlier if its gradients are larger than the others’ have ever been', () => {
  const { outliers } = after(150, (name, step) => (name === 'cedar' ? 20 : 1) * 0.99 ** step);
  expect(outliers).toMatchObject([{ participant: 'cedar', what: 'huge' }]);
});
