import { describe, expect, it } from 'vitest';
import { createSerialQueue } from '../../../src-enclave/common/base/serial-queue.ts';

describe('createSerialQueue', () => {
  it('starts each task when the previous one has ended, in order', async () => {
    const inTurn = createSerialQueue();
    const seen: string[] = [];
    const piece = async (name: string): Promise<string> =>
      await inTurn(async () => {
        seen.push(`${name} begins`);
        await new Promise((resolve) => setImmediate(resolve));
        seen.push(`${name} ends`);
        return name;
      });
    expect(await Promise.all([piece('a'), piece('b'), piece('c')])).toEqual(['a', 'b', 'c']);
    expect(seen).toEqual(['a begins', 'a ends', 'b begins', 'b ends', 'c begins', 'c ends']);
  });

  it('continues after a task fails, and rejects only that task’s promise', async () => {
    const inTurn = createSerialQueue();
    const failing = inTurn(async () => await Promise.reject(new RangeError('no')));
    const next = inTurn(async () => await Promise.resolve('yes'));
    await expect(failing).rejects.toThrow(new RangeError('no'));
    expect(await next).toBe('yes');
  });
});
