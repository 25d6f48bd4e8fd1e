import fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { dequantiseRows, quantiseRows } from '../../../src-enclave/ml/engine/int8-rows.ts';
import { withInt8Rows } from '../../../src-enclave/ml/model/weights/int8-store.ts';
import { copiedRows } from '../../../src-enclave/ml/model/weights/row-ranges.ts';
import type { WeightStore } from '../../../src-enclave/ml/model/weights/weight-store.ts';

const columns = 5;
const matrices = fc
  .array(
    fc.array(fc.float({ noNaN: true, min: Math.fround(-1e30), max: Math.fround(1e30) }), {
      minLength: columns,
      maxLength: columns,
    }),
    {
      minLength: 1,
      maxLength: 4,
    },
  )
  .map((rows) => ({ rows: rows.length, matrix: Float32Array.from(rows.flat()) }));

describe('int8 rows', () => {
  it('are within half a quantisation step of the matrix, row by row', () => {
    fc.assert(
      fc.property(matrices, ({ rows, matrix }) => {
        const quantised = quantiseRows(matrix, rows);
        const back = new Float32Array(matrix.length);
        dequantiseRows(quantised, back);
        for (const [i, value] of matrix.entries()) {
          const step = quantised.scales[Math.floor(i / columns)] ?? 0;
          // A scale below the normal floats is itself rounded.
          expect(Math.abs((back[i] ?? 0) - value)).toBeLessThanOrEqual(0.501 * step + 1e-42);
        }
      }),
      { seed: 7, numRuns: 200 },
    );
  });

  it('are unchanged by dequantising and quantising again', () => {
    const integers = fc.array(fc.integer({ min: -126, max: 126 }), { minLength: columns, maxLength: columns });
    fc.assert(
      fc.property(integers, fc.float({ min: Math.fround(1e-6), max: 1, noNaN: true }), (row, scale) => {
        const values = Int8Array.from([127, ...row]);
        const matrix = new Float32Array(values.length);
        dequantiseRows({ values, scales: Float32Array.of(scale) }, matrix);
        expect(quantiseRows(matrix, 1).values).toEqual(values);
      }),
      { seed: 8, numRuns: 200 },
    );
  });

  it('round like Math.round, also at ties', () => {
    const row = Float32Array.of(-127, -2.5, -0.5, -0.500_000_06, 0.499_999_97, 0.5, 1.5, 126.5);
    expect(quantiseRows(row, 1).values).toEqual(Int8Array.from(row, Math.round));
  });

  it('are the same if a store quantises a range of a large matrix in pieces', () => {
    const shape = [2200, 4096];
    const all = new Float32Array(2200 * 4096).map((_, i) => (i % 1009) - (i >> 12));
    const read = vi.fn<WeightStore['read']>((_name, _shared, rows) => copiedRows(all, shape, rows, false));
    const tensors = new Map([['w', { name: 'w', shape, format: 'F32', region: null } as const]]);
    const pieces = withInt8Rows({ tensors, read, int8Rows: () => null, close: () => {} }).int8Rows('w', {
      from: 64,
      to: 2200,
    });
    const whole = quantiseRows(all.subarray(64 * 4096), 2200 - 64);
    expect(read).toHaveBeenCalledTimes(3);
    expect(pieces?.scales).toEqual(whole.scales);
    expect(pieces?.values.findIndex((value, i) => value !== whole.values[i])).toBe(-1);
  });

  it('refuse non-finite values and a mismatched row count', () => {
    expect(() => quantiseRows(Float32Array.of(1, Number.NaN), 1)).toThrow(/row 0 has a value that is not finite/);
    expect(() => quantiseRows(Float32Array.of(1, -Infinity), 2)).toThrow(/row 1 has a value that is not finite/);
    expect(() => quantiseRows(new Float32Array(5), 2)).toThrow(RangeError);
  });
});
