// Krum and Multi-Krum (Blanchard et al., NeurIPS 2017, section 4). A contribution's score is the sum of its squared distances to its n − f
// − 2 nearest neighbours, where f of the n hospitals may be hostile. Krum takes the contribution with the lowest score, Multi-Krum averages
// several, and ties go to the smaller id.

import { expectDefined } from '../../common/base/expect.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { inOrderOfIds, type Contribution } from './contribution.ts';
import { coordinateChunks } from './coordinates.ts';
import { federatedAverage } from './fedavg.ts';

/** Returns the n × n matrix of squared Euclidean distances between the contributions, in the given order. */
export function squaredDistances(ordered: readonly Contribution[]): readonly Float64Array[] {
  const distances = ordered.map(() => new Float64Array(ordered.length));
  for (const { rows } of coordinateChunks(ordered))
    for (const [left, own] of rows.entries())
      for (let right = left + 1; right < rows.length; right++) {
        const other = expectDefined(rows[right], 'row');
        let sum = distances[left]?.[right] ?? 0;
        for (let index = 0; index < own.length; index++) sum += ((own[index] ?? 0) - (other[index] ?? 0)) ** 2;
        expectDefined(distances[left], 'row')[right] = sum;
        expectDefined(distances[right], 'row')[left] = sum;
      }
  return distances;
}

/** Returns a score for each entry of `among`, which holds indices into `distances`. A lower score means closer to the others. */
export function krumScores(
  distances: readonly Float64Array[],
  among: readonly number[],
  hostile: number,
): readonly number[] {
  const nearest = Math.max(1, among.length - hostile - 2);
  return among.map((own) => {
    const others = Float64Array.from(
      among.filter((other) => other !== own),
      (other) => distances[own]?.[other] ?? 0,
    ).sort();
    return others.subarray(0, nearest).reduce((sum, distance) => sum + distance, 0);
  });
}

export function bestOf(scores: readonly number[], keep: number): readonly number[] {
  const ranked = [...scores.keys()].sort((left, right) => (scores[left] ?? 0) - (scores[right] ?? 0) || left - right);
  return ranked.slice(0, keep).sort((left, right) => left - right);
}

/**
 * Returns the mean, weighted by example count, of the `keep` contributions with the lowest scores. With `keep` = 1 this is plain Krum. It
 * throws as `federatedAverage` does.
 */
export function multiKrum(contributions: readonly Contribution[], hostile: number, keep: number): NamedTensors {
  const ordered = inOrderOfIds(contributions);
  const scores = krumScores(squaredDistances(ordered), [...ordered.keys()], hostile);
  return federatedAverage(bestOf(scores, keep).map((place) => expectDefined(ordered[place], 'contribution')));
}
