import { expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { fitBlends } from '../../../src-enclave/ml/training/linear/fit-blend.ts';
import { blendSums } from '../../../src-enclave/ml/training/linear/site-gradients.ts';
import { encodeSums } from '../../../src-enclave/ml/training/linear/sums.ts';

const outputs = { classes: 2, isMultiLabel: false, positive: 1 };

/** Blends a head whose logits separate the labels by `margin` with two models that know nothing. */
function blendWith(margin: number) {
  const random = createRandom(1, 'blend');
  const rows = Array.from({ length: 200 }, (_, row) => ({
    targets: row % 3 === 0 ? [0] : [],
    scores: Float64Array.of(
      margin * ((row % 3 === 0 ? 1 : -1) + 0.4 * random.normal()),
      0.3 * random.normal(),
      0.3 * random.normal(),
      1,
    ),
  }));
  const heldOut = { outputs, prior: Float64Array.of(-0.7), scoredBy: null, tensors: [] };
  const fit = fitBlends(heldOut, [{ centre: Float64Array.of(1 / 3, 1 / 3, 1 / 3, -0.7), precision: 0.2 }], {});
  const tried: number[] = [];
  let next = fit.next();
  while (next.done !== true) {
    const coefficients = next.value.tensors.get('coefficients')?.values ?? new Float32Array(0);
    tried.push(...coefficients);
    next = fit.next(encodeSums({ wide: [blendSums(outputs, rows, coefficients)] }));
  }
  return { largest: Math.max(...tried), loss: next.value[0]?.loss };
}

it('never tries a weight whose loss would overflow the sums, however much better the head is', () => {
  for (let margin = 0.5; margin < 3; margin += 0.05) {
    const { largest, loss } = blendWith(margin);
    expect(largest).toBeLessThan(1e4);
    expect(loss).toBeGreaterThan(0);
    expect(loss).toBeLessThan(20);
  }
});
