// The coordinate-wise median (Yin et al., arXiv 1803.01498, definition 1). Fewer than half of the hospitals cannot move a value outside the
// range of the others. Contributions are not weighted by their example counts.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';
import { combineCoordinates } from './coordinates.ts';

/** Throws as `federatedAverage` does. */
export function coordinateMedian(contributions: readonly Contribution[]): NamedTensors {
  return combineCoordinates(inOrderOfIds(contributions), (column) => medianOfSorted(column.sort()));
}

/** Returns the median of sorted values. For an even count, this is the mean of the two middle values. */
export function medianOfSorted(sorted: Float32Array | Float64Array): number {
  const middle = sorted.length >> 1;
  const upper = sorted[middle] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[middle - 1] ?? Number.NaN) + upper) / 2;
}
