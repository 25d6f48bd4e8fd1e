import { expect, it, vi } from 'vitest';
import { computedOnce } from '../../../src-enclave/common/base/computed-once.ts';

it('computes once for callers who ask at the same time or later, and again after a failure', async () => {
  const known = new Map<string, Promise<number>>();
  const compute = vi.fn<() => Promise<number>>().mockRejectedValueOnce(new Error('damaged')).mockResolvedValue(7);
  const ask = async () => await computedOnce(known, 'letters', compute);
  await expect(Promise.all([ask(), ask()])).rejects.toThrow('damaged');
  expect([...(await Promise.all([ask(), ask()])), await ask()]).toEqual([7, 7, 7]);
  expect(compute).toHaveBeenCalledTimes(2);
});
