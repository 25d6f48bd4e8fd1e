// The neighbour graph of SecAgg+ (Bell et al., IACR ePrint 2020/704), which decides who shares masks and secrets with whom. With few hospitals
// the graph is complete; with many, each is linked to its nearest neighbours on a ring ordered by a hash, so nobody chooses the order. A
// hospital and its neighbours hold the shares of its two secrets, and more than half are needed to recover one. A server that tells only
// some holders that the hospital has dropped out therefore obtains at most one of the two.

import { sha256Hex } from '../../common/base/digest.ts';

/**
 * With 1,000 hospitals of which 10% drop out, a secret is unrecoverable with probability 2·10⁻¹⁵. If 10% collude with the server, they
 * learn a hospital's secret with probability 10⁻¹⁴. At 20%, these probabilities are 10⁻⁵ and 2·10⁻⁵.
 */
const maxNeighbours = 64;

export const thresholdOf = (holders: number): number => Math.floor(holders / 2) + 1;

export function ringOf(hospitals: readonly string[], context: string): readonly string[] {
  if (hospitals.length <= maxNeighbours + 1) return hospitals.toSorted(byCodeUnit);
  const place = new Map(hospitals.map((id) => [id, sha256Hex(`${context} ${id}`)]));
  return hospitals.toSorted((left, right) => byCodeUnit(place.get(left) ?? '', place.get(right) ?? ''));
}

export function holdersOf(ring: readonly string[], index: number): readonly string[] {
  if (ring.length <= maxNeighbours + 1) return ring;
  const half = maxNeighbours / 2;
  return Array.from({ length: maxNeighbours + 1 }, (_, offset) => {
    const place = (index + offset - half + ring.length) % ring.length;
    return ring[place] ?? '';
  });
}

/**
 * Returns true if pairwise masks connect all hospitals in `counted`. If two segments of the ring shared no mask, the server could unmask
 * each segment's sum separately.
 */
export function isConnected(ring: readonly string[], counted: ReadonlySet<string>): boolean {
  const places = ring.flatMap((id, place) => (counted.has(id) ? [place] : []));
  const gaps = places.map((place, index) => (places[index + 1] ?? (places[0] ?? 0) + ring.length) - place);
  return gaps.filter((gap) => gap > maxNeighbours / 2).length < 2;
}

export const byCodeUnit = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);
