import { expect, it, vi } from 'vitest';
import { retryWhileHeld } from '../../../src-enclave/common/base/rename.ts';

const refusal = (code: string): Error => Object.assign(new Error(code), { code });

it.each(['EPERM', 'EACCES', 'EBUSY'])('retries while the file is locked (%s)', async (code) => {
  const attempt = vi
    .fn<() => Promise<void>>()
    .mockRejectedValueOnce(refusal(code))
    .mockRejectedValueOnce(refusal(code));
  await retryWhileHeld(attempt, 1000);
  expect(attempt).toHaveBeenCalledTimes(3);
});

it.each([
  ['EPERM', 30, 4],
  ['EPERM', 0, 1],
  ['ENOENT', 1000, 1],
  ['EXDEV', 1000, 1],
])('gives up on %s with a timeout of %i ms after %i attempts', async (code, patienceMs, attempts) => {
  const attempt = vi.fn<() => Promise<void>>().mockRejectedValue(refusal(code));
  await expect(retryWhileHeld(attempt, patienceMs)).rejects.toMatchObject({ code });
  expect(attempt).toHaveBeenCalledTimes(attempts);
});
