// Who shares masks and secrets with whom (Bell et al., arXiv 2005.02095 “SecAgg+”): with few hospitals everybody with everybody, with many
// each with the next on a ring in an order that nobody chooses. Shares are held by a hospital and its neighbours, and more than half of
// them are needed: a server that tells some holders that a hospital is missing and others that it is not gets one of its two secrets at most.

import { sha256Hex } from '../base/digest.ts';

/**
 * With 1,000 hospitals, one in ten of which drops out, a secret is lost with a probability of 2·10⁻¹⁵; where one in ten works with the server,
 * they find out one hospital's with a probability of 10⁻¹⁴ (of one in five: 10⁻⁵ and 2·10⁻⁵).
 */
const mostNeighbours = 64;

export const thresholdOf = (holders: number): number => Math.floor(holders / 2) + 1;

export function ringOf(hospitals: readonly string[], context: string): readonly string[] {
  if (hospitals.length <= mostNeighbours + 1) return hospitals.toSorted(byCodeUnit);
  const place = new Map(hospitals.map((id) => [id, sha256Hex(`${context} ${id}`)]));
  return hospitals.toSorted((left, right) => byCodeUnit(place.get(left) ?? '', place.get(right) ?? ''));
}

export function holdersOf(ring: readonly string[], index: number): readonly string[] {
  if (ring.length <= mostNeighbours + 1) return ring;
  const half = mostNeighbours / 2;
  return Array.from({ length: mostNeighbours + 1 }, (_, offset) => {
    const place = (index + offset - half + ring.length) % ring.length;
    return ring[place] ?? '';
  });
}

/** Whether masks tie all of `counted` together: where two stretches of the ring share none, each has a sum of its own. */
export function isConnected(ring: readonly string[], counted: ReadonlySet<string>): boolean {
  const places = ring.flatMap((id, place) => (counted.has(id) ? [place] : []));
  const gaps = places.map((place, index) => (places[index + 1] ?? (places[0] ?? 0) + ring.length) - place);
  return gaps.filter((gap) => gap > mostNeighbours / 2).length < 2;
}

export const byCodeUnit = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);
