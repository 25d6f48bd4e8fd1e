// Small-cell suppression for published counts. It hides counts from one to nine, and hides a second count where a single hidden one could
// be derived from the others and their total.

import { minCellSize } from '../../protocol/datasets/dataset.ts';

/** Replaces suppressed counts with null. If only one count is too small, the next smallest non-zero count is suppressed too. */
export function suppressSmall(counts: readonly number[]): readonly (number | null)[] {
  const told: (number | null)[] = counts.map((count) => (count > 0 && count < minCellSize ? null : count));
  if (told.filter((count) => count === null).length !== 1) return told;
  let next = -1;
  for (const [index, count] of told.entries())
    if (count !== null && count > 0 && (next === -1 || count < (told[next] ?? Number.POSITIVE_INFINITY))) next = index;
  if (next !== -1) told[next] = null;
  return told;
}
