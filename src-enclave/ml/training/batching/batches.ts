// Assigns examples to batches. For training, examples are shuffled, sorted by length within groups of 8 batches to reduce padding, and the
// batches are shuffled again. For evaluation they are only sorted by length. The functions are pure, and the caller supplies the
// randomness.

import { expectDefined, expectPositiveInteger } from '../../../common/base/expect.ts';
import type { Random } from '../../../common/base/random.ts';

const batchesPerWindow = 8;

/**
 * Plans one epoch, in which every index of `lengths` occurs once, in batches of `batchSize`. One batch may be smaller. Give each epoch its
 * own random stream, as in `createRandom(seed, 'batches', epoch)`.
 */
export function planEpoch(lengths: readonly number[], batchSize: number, random: Random): number[][] {
  expectPositiveInteger(batchSize, 'batchSize');
  const shuffled = random.shuffle(lengths.map((_, index) => index));
  const batches = chunk(shuffled, batchSize * batchesPerWindow).flatMap((window) =>
    chunk(sortByLength(window, lengths), batchSize),
  );
  return random.shuffle(batches);
}

/** Returns every index once, shortest first, in batches of `batchSize`. The last batch may be smaller. */
export function planEvaluation(lengths: readonly number[], batchSize: number): number[][] {
  expectPositiveInteger(batchSize, 'batchSize');
  return chunk(
    sortByLength(
      lengths.map((_, index) => index),
      lengths,
    ),
    batchSize,
  );
}

// The sort is stable, so examples of equal length keep their order.
function sortByLength(indices: readonly number[], lengths: readonly number[]): number[] {
  const lengthOf = (index: number): number => expectDefined(lengths[index], 'length');
  return [...indices].sort((left, right) => lengthOf(left) - lengthOf(right));
}

export function chunk<Item>(items: readonly Item[], size: number): Item[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, number) =>
    items.slice(number * size, (number + 1) * size),
  );
}
