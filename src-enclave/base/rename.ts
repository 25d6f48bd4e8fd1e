// The one way to rename. Windows refuses to while anybody has the file open, the one that it replaces, or one in the folder:
// a virus scanner, the indexer, a command of ours that reads it. They let go soon, so the rename waits for them.

import { rename as renameOnce } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { hasCode } from './failure.ts';

const [firstPauseMs, longestPauseMs] = [5, 250];

/** On Windows it waits up to 20 seconds; elsewhere a refusal is final. @throws what the system said last. */
export async function rename(from: string, to: string): Promise<void> {
  await retryWhileHeld(() => renameOnce(from, to), process.platform === 'win32' ? 20_000 : 0);
}

export async function retryWhileHeld(attempt: () => Promise<void>, patienceMs: number): Promise<void> {
  let waitedMs = 0;
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(2 * pauseMs, longestPauseMs)) {
    try {
      return await attempt();
    } catch (error) {
      // libuv's names for ERROR_ACCESS_DENIED, and for ERROR_SHARING_VIOLATION and ERROR_LOCK_VIOLATION (src/win/error.c).
      if (!hasCode(error, 'EPERM', 'EACCES', 'EBUSY') || waitedMs >= patienceMs) throw error;
    }
    await wait(pauseMs);
    waitedMs += pauseMs;
  }
}
