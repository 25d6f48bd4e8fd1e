// The rule by which training takes a sample of its rows (docs/limits.md#sizes). Rows are grouped by their rarest label, and every group
// keeps its share to within one row. A fit that can weight its rows also gets a minimum number from each rare group, with weights that
// restore the group's share (inverse probability weighting).

import { evenlySpread } from '../evaluation/evaluation.ts';

/**
 * Returns the weight of each sampled row by its index, in ascending order. Only rows of rare groups weigh less than 1.
 * @param labels The labels of each row.
 * @param minRows The rows that each group keeps if it has them. It is lowered if rare groups could fill more than half of the sample.
 */
export function stratifiedSample(
  labels: readonly (readonly number[])[],
  limit: number,
  minRows = 0,
): ReadonlyMap<number, number> {
  const counts: number[] = [];
  for (const own of labels) for (const label of own) counts[label] = (counts[label] ?? 0) + 1;
  const rarestOf = (row: number) => labels[row]?.toSorted((a, b) => (counts[a] ?? 0) - (counts[b] ?? 0) || a - b)[0];
  const groups = [...Map.groupBy([...labels.keys()], rarestOf).values()].sort((a, b) => a.length - b.length);
  const least = Math.min(minRows, Math.floor(limit / 2 / groups.length));
  const rare: (readonly number[])[] = [];
  let [room, rest] = [limit, labels.length];
  for (const group of groups) {
    const taken = Math.min(least, group.length);
    if ((group.length * room) / rest >= taken) break;
    rare.push(group);
    [room, rest] = [room - taken, rest - group.length];
  }
  const ofRare = rare.flatMap((group) =>
    evenlySpread(group, least).map((row, _, { length }) => [row, (group.length * room) / rest / length] as const),
  );
  const ofCommon = evenlySpread(groups.slice(rare.length).flat(), room).map((row) => [row, 1] as const);
  return new Map([...ofRare, ...ofCommon].sort(([a], [b]) => a - b));
}
