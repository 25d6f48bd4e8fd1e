import { expect, it } from 'vitest';
import { copyBytes } from '../../../src-enclave/ml/engine/bulk-memory.ts';
import { freeWhole } from '../../../src-enclave/common/base/collect-garbage.ts';

const sevens = (length: number): Int32Array => new Int32Array(new SharedArrayBuffer(4 * length)).fill(7);

it('copies a view once, and leaves the rest of the target unchanged', () => {
  const target = sevens(6);
  copyBytes(Int32Array.of(1, -2, 3).subarray(1), target.subarray(1));
  copyBytes(new Int32Array(), target);
  expect([...target]).toEqual([7, -2, 3, 7, 7, 7]);
  expect(() => copyBytes(sevens(3), target.subarray(0, 2))).toThrow('too short');
});

it('frees only an array that covers its buffer', () => {
  const all = new Uint8Array(8);
  freeWhole(all.subarray(1));
  expect(all).toHaveLength(8);
  freeWhole(all);
  expect(all).toHaveLength(0);
});
