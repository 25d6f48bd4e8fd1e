import { expect, it } from 'vitest';
import type { Step } from '../../../../src-enclave/ml/engine/wasm/plan/steps.ts';
import { DecodedSteps, encodeSteps } from '../../../../src-enclave/ml/engine/wasm/run/stored-plans.ts';

/** A plan of a little over 1 MB. */
const stepsOf = (count: number): readonly Step[] => [
  { kind: 'draws', tasks: 1, result: { buffer: 0, offset: 0 }, site: 'x'.repeat(1e6), count },
];

it('keeps the most recently used plans as objects, and decodes the others again', () => {
  const decoded = new DecodedSteps();
  const [often, once] = [encodeSteps(stepsOf(1)), encodeSteps(stepsOf(2))];
  const [ofOften, ofOnce] = [decoded.of(often), decoded.of(once)];
  for (let count = 3; count < 8; count++) {
    decoded.of(encodeSteps(stepsOf(count)));
    expect(decoded.of(often)).toBe(ofOften);
  }
  expect(decoded.of(once)).not.toBe(ofOnce);
  expect(decoded.of(once)).toEqual(stepsOf(2));
});
