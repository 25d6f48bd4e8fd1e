// Assigns each stored value its place in a plan's memory arena. A place is reused after the value's last use, so no step allocates memory.
// Inputs are never overwritten, because the next run may update only parts of them.

import { expectDefined } from '../../../../common/base/expect.ts';
import { elementCount } from '../../../../common/base/named-tensors.ts';
import { roundUp } from '../../../../common/base/round-up.ts';
import { BlockHeap, type Block } from '../../block-heap.ts';
import { blocksOf, elementBytes, lineBytes } from '../sizes.ts';
import type { PlannedStep } from './steps.ts';
import { elementOf, isDense, widthOf, windowOf, type Value } from './values.ts';

export function rowBytesOf(value: Value): number {
  if (value.kind !== 'narrowed') return widthOf(value) * elementBytes[elementOf(value)];
  const { count, bytes } = blocksOf(widthOf(value));
  return count * bytes;
}

const bytesOf = (value: Value): number => elementCount(value.shape.slice(0, -1)) * rowBytesOf(value);
const wholeOf = (value: Value): Value => windowOf(value).whole;

/** @param made The steps that compute each stored value, in execution order. */
export function layOutArena(
  made: ReadonlyMap<Value, readonly PlannedStep[]>,
  results: readonly Value[],
): { readonly offsets: ReadonlyMap<Value, number>; readonly bytes: number } {
  const readBy = (steps: readonly PlannedStep[]): readonly Value[] =>
    steps.flatMap(({ aligned, others }) => aligned.concat(others)).map(wholeOf);
  const lastUser = new Map<Value, Value>();
  for (const [value, steps] of made) for (const read of readBy(steps)) lastUser.set(read, value);
  for (const result of results) lastUser.delete(wholeOf(result));
  for (const value of made.keys()) if (value.kind === 'given' && value.source.kind === 'input') lastUser.delete(value);

  const heap = new BlockHeap(0);
  const blocks = new Map<Value, Block>();
  const take = (value: Value): Block => heap.take(roundUp(bytesOf(value), lineBytes));
  for (const value of made.keys())
    if (value.kind === 'given' && value.source.kind !== 'weight') blocks.set(value, take(value));
  for (const [value, steps] of made) {
    if (value.kind === 'given') continue;
    const ending = new Set(readBy(steps).filter((read) => lastUser.get(read) === value && blocks.has(read)));
    const replaced = steps
      .flatMap(({ aligned, others }) =>
        aligned.filter((read) => isDense(read) && !others.some((other) => wholeOf(other) === wholeOf(read))),
      )
      .map(wholeOf)
      .find((read) => ending.has(read) && bytesOf(read) === bytesOf(value));
    blocks.set(value, replaced ? expectDefined(blocks.get(replaced), 'block') : take(value));
    for (const read of ending) if (read !== replaced) heap.give(expectDefined(blocks.get(read), 'block'));
  }
  return {
    offsets: new Map([...blocks].map(([value, { address }]) => [value, address])),
    bytes: [...blocks.values()].reduce((end, { address, byteLength }) => Math.max(end, address + byteLength), 0),
  };
}
