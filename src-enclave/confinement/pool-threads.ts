// Before its version 8, Landlock confines the calling thread and those that it starts later. Node opens most files on libuv's
// pool, which is there already: each of its threads has to make the call itself.

import { closeSync, readSync } from 'node:fs';
import { fixedMemory, type Libc } from './libc.ts';

/** As libuv's threadpool.c reads it. */
const poolSize = Math.min(1024, Math.max(1, Number.parseInt(process.env['UV_THREADPOOL_SIZE'] ?? '4', 10) || 1));
/** More than a pipe takes. */
const flood = fixedMemory(2 ** 21);

/** Keeps one thread busy from the moment that this returns. Gives what lets it go. */
function occupy(libc: Libc): () => Promise<void> {
  const ends = fixedMemory(8);
  libc.call('pipe2', ends, 0);
  const [readEnd, writeEnd] = [ends.readInt32LE(0), ends.readInt32LE(4)];
  const written = libc.callInPool('write', writeEnd, flood, flood.length);
  readSync(readEnd, Buffer.alloc(1));
  return async () => {
    closeSync(readEnd);
    await written;
    closeSync(writeEnd);
  };
}

/** `work` gives the pool one job, and finds another thread free each time. */
export async function onEveryPoolThread(libc: Libc, work: () => Promise<void>): Promise<void> {
  const occupied = Array.from({ length: poolSize }, () => occupy(libc));
  try {
    for (let turn = 0; turn < poolSize; turn++) {
      await occupied.shift()?.();
      await work();
      occupied.push(occupy(libc));
    }
  } finally {
    for (const release of occupied) await release();
  }
}
