// Counts that may be told: none under ten, and none that can be reckoned from the others and their total.

import { smallestCell } from '../../protocol/datasets/dataset.ts';

/** Null for a count that is not told. Where only one would be, the next smallest is not told either. */
export function suppressSmall(counts: readonly number[]): readonly (number | null)[] {
  const told: (number | null)[] = counts.map((count) => (count > 0 && count < smallestCell ? null : count));
  if (told.filter((count) => count === null).length !== 1) return told;
  let next = -1;
  for (const [index, count] of told.entries())
    if (count !== null && count > 0 && (next === -1 || count < (told[next] ?? Number.POSITIVE_INFINITY))) next = index;
  if (next !== -1) told[next] = null;
  return told;
}
