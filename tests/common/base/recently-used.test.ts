import { expect, it } from 'vitest';
import { markUsed } from '../../../src-enclave/common/base/recently-used.ts';

it('evicts the value that was used least recently, and only beyond the capacity', () => {
  const cache = new Map<string, string>();
  const evicted = ['a', 'b', 'a', 'c', 'b'].map((key) => markUsed(cache, key, key.toUpperCase(), 2));
  expect(evicted).toEqual([undefined, undefined, undefined, 'B', 'A']);
  expect([...cache.keys()]).toEqual(['c', 'b']);
});
