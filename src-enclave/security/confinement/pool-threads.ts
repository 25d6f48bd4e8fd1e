// Runs a call on every thread of libuv's pool. Before ABI version 8, Landlock confines only the calling thread and the threads that it
// starts later. Node opens most files on the pool, which already exists, so each of its threads must make the call itself.

import { closeSync, readSync } from 'node:fs';
import { fixedMemory, type Libc } from './libc.ts';

/** The pool's size, determined as in libuv's threadpool.c. */
const poolSize = Math.min(1024, Math.max(1, Number.parseInt(process.env['UV_THREADPOOL_SIZE'] ?? '4', 10) || 1));
/** A buffer larger than a pipe's capacity, so that writing it blocks. */
const flood = fixedMemory(2 ** 21);

/** Blocks one pool thread, which is busy by the time this returns. Returns a function that releases the thread. */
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

/** Calls `work` once for each pool thread, with all other threads blocked. `work` must submit exactly one job to the pool. */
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
