// The coordinate-wise trimmed mean (Yin et al., arXiv 1803.01498, definition 2). The largest and smallest values of each coordinate are
// dropped, and the rest are averaged. Contributions are not weighted by their example counts.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';
import { combineCoordinates } from './coordinates.ts';

/** Drops `cut` values at each end. @throws RangeError if no values would remain. Otherwise it throws as `federatedAverage` does. */
export function trimmedMean(contributions: readonly Contribution[], cut: number): NamedTensors {
  const ordered = inOrderOfIds(contributions);
  if (ordered.length <= 2 * cut)
    throw new RangeError(`trimming ${cut} values at each end leaves none of the ${ordered.length} contributions`);
  return combineCoordinates(ordered, (column) => {
    column.sort();
    let sum = 0;
    for (let index = cut; index < column.length - cut; index++) sum += column[index] ?? 0;
    return sum / (column.length - 2 * cut);
  });
}
