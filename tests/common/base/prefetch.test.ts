import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { prefetchOne } from '../../../src-enclave/common/base/prefetch.ts';

async function* counting(log: string[], failsAt: number): AsyncGenerator<number, void, void> {
  try {
    for (let item = 0; item < failsAt; item++) {
      log.push(`made ${item}`);
      yield await Promise.resolve(item);
    }
    throw new RangeError('no more');
  } finally {
    log.push('closed');
  }
}

it('prefetches one item, and closes its source when the loop exits early', async () => {
  const log: string[] = [];
  for await (const item of prefetchOne(counting(log, 9))) {
    await turn();
    log.push(`used ${item}`);
    if (item === 1) break;
  }
  expect(log).toEqual(['made 0', 'made 1', 'used 0', 'made 2', 'used 1', 'closed']);
});

it('fails only after the items before the failure were used', async () => {
  const used: number[] = [];
  const use = async (): Promise<void> => {
    for await (const item of prefetchOne(counting([], 2))) used.push(await turn(item));
  };
  await expect(use()).rejects.toThrow('no more');
  expect(used).toEqual([0, 1]);
});
