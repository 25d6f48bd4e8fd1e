// Bulyan (El Mhamdi et al., arXiv 1802.07927, section 4). Krum selects n − 2f contributions one at a time, and each coordinate of the
// result is the mean of the n − 4f values nearest to their median. This stops an attacker from hiding a few large values in a vector that
// is close to the others overall. Contributions are not weighted by their example counts.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';
import { combineCoordinates } from './coordinates.ts';
import { bestOf, krumScores, squaredDistances } from './krum.ts';
import { medianOfSorted } from './median.ts';

/** @throws RangeError for fewer than 4f + 3 contributions, where f is `hostile`. Otherwise it throws as `federatedAverage` does. */
export function bulyan(contributions: readonly Contribution[], hostile: number): NamedTensors {
  const ordered = inOrderOfIds(contributions);
  if (ordered.length < 4 * hostile + 3)
    throw new RangeError(
      `Bulyan needs at least ${4 * hostile + 3} contributions to tolerate ${hostile} malicious participants`,
    );
  const distances = squaredDistances(ordered);
  const chosen: number[] = [];
  let rest = [...ordered.keys()];
  while (chosen.length < ordered.length - 2 * hostile) {
    const [best = 0] = bestOf(krumScores(distances, rest, hostile), 1);
    chosen.push(expectDefined(rest[best], 'contribution'));
    rest = rest.filter((_, place) => place !== best);
  }
  return meanAroundMedian(
    chosen.sort((left, right) => left - right).map((place) => expectDefined(ordered[place], 'contribution')),
    ordered.length - 4 * hostile,
  );
}

/** Returns, for each coordinate, the mean of the `keep` values nearest to the median. */
export function meanAroundMedian(ordered: readonly Contribution[], keep: number): NamedTensors {
  return combineCoordinates(ordered, (column) => {
    column.sort();
    const median = medianOfSorted(column);
    // The column is sorted, so the nearest values are adjacent. Slide the window up while the value that enters is nearer to the median
    // than the one that leaves.
    let start = 0;
    while (
      start + keep < column.length &&
      Math.abs((column[start + keep] ?? 0) - median) < Math.abs((column[start] ?? 0) - median)
    )
      start++;
    let sum = 0;
    for (let index = start; index < start + keep; index++) sum += column[index] ?? 0;
    return sum / keep;
  });
}
