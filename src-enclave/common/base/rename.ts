// A rename that retries on Windows; use it for every rename. Windows refuses a rename while any process has the source, the target or a
// file in the renamed folder open. Such holders (a virus scanner, the indexer, another Cloister command) usually let go quickly.

import { rename as renameOnce } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { hasCode } from './failure.ts';

const [firstPauseMs, longestPauseMs] = [5, 250];

/** Renames a path, retrying for up to 20 seconds on Windows and not at all elsewhere. @throws The last file system error. */
export async function rename(from: string, to: string): Promise<void> {
  await retryWhileHeld(() => renameOnce(from, to));
}

export async function retryWhileHeld(
  attempt: () => Promise<void>,
  patienceMs = process.platform === 'win32' ? 20_000 : 0,
): Promise<void> {
  let waitedMs = 0;
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
    try {
      return await attempt();
    } catch (error) {
      // These are libuv's codes for ERROR_ACCESS_DENIED, ERROR_SHARING_VIOLATION and ERROR_LOCK_VIOLATION (libuv's src/win/error.c).
      if (!hasCode(error, 'EPERM', 'EACCES', 'EBUSY') || waitedMs >= patienceMs) throw error;
    }
    await wait(pauseMs);
    waitedMs += pauseMs;
  }
}
