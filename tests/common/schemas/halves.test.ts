import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { decodeTensorFrame, encodeTensorFrame } from '../../../src-enclave/common/wire/tensor-frame.ts';

function inHalves(values: readonly number[]): number[] {
  const { tensors } = decodeTensorFrame(
    encodeTensorFrame(null, new Map([['w', { shape: [values.length], values: Float32Array.from(values) }]]), true),
  );
  return [...(tensors?.get('w')?.values ?? [])];
}

describe('values in half precision', () => {
  it('keep eleven bits of precision, whatever the scale of their tensor', () => {
    const anyTensor = fc.tuple(
      fc.integer({ min: -100, max: 100 }),
      fc.array(fc.double({ min: -1, max: 1, noNaN: true }), { minLength: 1, maxLength: 20 }),
    );
    fc.assert(
      fc.property(anyTensor, ([exponent, shares]) => {
        const values = shares.map((share) => Math.fround(share * 2 ** exponent));
        const largest = Math.max(...values.map(Math.abs));
        for (const [index, value] of inHalves(values).entries()) {
          const exact = values[index] ?? 0;
          expect(Math.abs(value - exact)).toBeLessThanOrEqual(Math.abs(exact) * 2 ** -11 + largest * 2 ** -38);
        }
      }),
      { seed: 9, numRuns: 300 },
    );
  });

  it('take half the bytes, and do not change when encoded again', () => {
    const values = Array.from({ length: 1000 }, (_, index) => Math.sin(index) / 1000);
    const frame = (half: boolean): number =>
      encodeTensorFrame(null, new Map([['w', { shape: [1000], values: Float32Array.from(values) }]]), half).length;
    expect(frame(false) - frame(true)).toBeGreaterThan(1900);
    const once = inHalves(values);
    expect(inHalves(once)).toEqual(once);
  });

  it('preserve zeros and NaN', () => {
    expect(inHalves([0, 0])).toEqual([0, 0]);
    expect(inHalves([Number.NaN, 1])).toEqual([Number.NaN, 1]);
  });
});
