// Limits V8's young generation during work that allocates many objects and keeps few. V8 would otherwise keep doubling it up to 96 MB, with
// little benefit for such work.

import { setFlagsFromString } from 'node:v8';

/** Runs `work` without letting the young generation grow. In a process that has just started, it is only a few megabytes. */
export async function inSmallHeap<T>(work: () => Promise<T>): Promise<T> {
  setFlagsFromString('--semi-space-growth-factor=1');
  try {
    return await work();
  } finally {
    setFlagsFromString('--semi-space-growth-factor=2');
  }
}
