// Sums, means and dot products of plain numbers, always added from first to last.

export const sumBy = <T>(all: readonly T[], of: (one: T, index: number) => number): number =>
  all.reduce((sum, one, index) => sum + of(one, index), 0);
export const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);
/** Returns the mean, which is NaN for an empty list. */
export const meanOf = (values: readonly number[]): number => sumOf(values) / values.length;

export function dot(left: ArrayLike<number>, right: ArrayLike<number>): number {
  let sum = 0;
  for (let at = 0; at < left.length; at++) sum += (left[at] ?? 0) * (right[at] ?? 0);
  return sum;
}
