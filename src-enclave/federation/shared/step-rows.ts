// Decides how many rows each hospital contributes to a step's secure sum. Every hospital computes this from the row counts that the others
// have authenticated. All move through their rows at the same relative pace, so a step resembles a batch of the pooled data. A hospital uses
// at most about half of its rows, because a contribution that is identical in two sums would cancel in their difference and expose the rest.

import { sumOf } from '../../common/base/sums.ts';
import { maxHeadRows } from '../../common/schemas/study/study.ts';
import { minOtherRowsInSum } from '../../common/wire/masked-steps.ts';

type Step = { readonly part: number; readonly batch: number; readonly isHeadOnly?: true | undefined };

/** `rows` holds the row count of each member, `place` is this hospital's index among them, and `own` its row count without any cap. */
type Members = { readonly rows: readonly number[]; readonly place: number; readonly own: number };

/** The hospital takes `count` rows from position `from` of its epochs, and `pace` rows in an average step. */
type Range = { readonly from: number; readonly count: number; readonly pace: number };

/** Fractions of a row are counted in these units. */
const units = 2 ** 16;
/** The golden section of `units`. It is odd, so its multiples visit every offset once, and they are evenly spread at any time. */
const stride = 40_503;

/** Returns the members' indices, from the largest hospital to the smallest. */
const bySize = (rows: readonly number[]): number[] =>
  [...rows.keys()].toSorted((left, right) => (rows[right] ?? 0) - (rows[left] ?? 0));

/**
 * Rounds all hospitals' paces together, by systematic sampling (Madow 1949): they are laid end to end, and each hospital takes the whole
 * numbers that fall into its interval. The total of adjacent hospitals is then never below the whole part of their paces' sum.
 */
function roundedTogether({ part, batch }: Step, { rows, place }: Members, always: number): Range {
  const [order, all] = [bySize(rows), sumOf(rows)];
  const others = all - Math.max(...rows);
  const paces = order.map((member, rank) => {
    const own = rows[member] ?? 0;
    const forOthers = rank === 0 ? 0 : (minOtherRowsInSum * own) / Math.max(1, others);
    return Math.min(Math.ceil(own / 2), Math.max((batch * own) / all, forOthers, rank < always ? 1 : 0));
  });
  const edge = (rank: number): number => Math.round(units * sumOf(paces.slice(0, rank)));
  const [start, end] = [edge(order.indexOf(place)), edge(order.indexOf(place) + 1)];
  const countAt = (step: number): number => {
    const offset = (step * stride) % units;
    return Math.floor((end + offset) / units) - Math.floor((start + offset) / units);
  };
  let from = Math.floor(part / units) * (end - start);
  for (let step = 0; step < part % units; step++) from += countAt(step);
  return { from, count: countAt(part % units), pace: (end - start) / units };
}

/**
 * Returns the range of rows that a hospital uses in a step, and the weight of their mean gradient.
 * @param always This many of the largest hospitals contribute rows to every step, even if one of them dwarfs the others.
 */
export function takenRows(step: Step, members: Members, always: number): Range & { weight: number } {
  const forHead = Math.min(Math.ceil(members.own / 2), maxHeadRows);
  const range = step.isHeadOnly ? { from: 0, count: forHead, pace: forHead } : roundedTogether(step, members, always);
  const share = (members.rows[members.place] ?? 0) / sumOf(members.rows);
  return { ...range, weight: range.count === 0 ? 0 : (share * range.count) / range.pace };
}
