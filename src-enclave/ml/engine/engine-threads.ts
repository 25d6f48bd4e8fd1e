// Chooses how many threads an engine computes with. A container often reports all the cores of its host but has little memory, and a small
// model has too little work for so many threads.

import { memoryBytes } from '../../common/base/memory.ts';
import type { ThreadChoice } from '../../common/options/threads.ts';

/** The memory of one thread of the int16 engine. */
export const threadBytes = 13e6;

/** Threads wait for each other after every operation, so each needs a share of the model's width that is worth the wait. */
const widthPerThread = 48;
/** This many threads cost so little that no model is too narrow for them. */
const fewThreads = 4;

/** Returns how many threads fit into a sixteenth of the memory. */
export const threadsInMemory = (memory = memoryBytes()): number => Math.max(1, Math.floor(memory / 16 / threadBytes));

/** Returns the number that the user chose, or otherwise as many as the cores, the memory and the model's width allow. */
export function engineThreads(
  { threads, hasChosenThreads }: ThreadChoice,
  { hiddenSize }: { readonly hiddenSize: number },
  memory = memoryBytes(),
): number {
  if (hasChosenThreads) return threads;
  return Math.min(threads, threadsInMemory(memory), Math.max(fewThreads, Math.floor(hiddenSize / widthPerThread)));
}
