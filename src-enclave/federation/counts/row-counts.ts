// Encodes a hospital's row counts, in total and by label, as integers that can be summed, and decides what may be shown of the sum.

import type { Parts } from '../../data/rows/split.ts';
import { isSmallCount, minShownCount } from '../../common/schemas/study/count-terms.ts';
import type { Feasibility } from '../../common/schemas/study/counts.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import type { RowTarget } from '../../common/schemas/tasks/spec.ts';

type Row = RowTarget & { readonly person?: string };

type Terms = Pick<StudyTerms, 'recipe' | 'counts'>;

export const rowCountsLength = ({ recipe, counts }: Terms): number =>
  1 + 2 * (1 + recipe.labels.length) + (counts?.hidesSmallCounts ? 1 : 0);

const roundedDown = (count: number): number => count - (count % minShownCount);

function countsOf(rows: readonly Row[], labels: number): readonly number[] {
  const counts = Array.from({ length: labels }, () => 0);
  for (const { label, annotations = [] } of rows)
    for (const own of new Set(label === null ? annotations.map((one) => one.label) : [label]))
      counts[own] = (counts[own] ?? 0) + 1;
  return [rows.length, ...counts];
}

/**
 * Returns the number of people in the training set, then the total and per-label row counts of the training and validation sets together,
 * then those of the test set.
 */
export function rowCounts({ train, validation, test }: Parts<readonly Row[]>, labels: number): Uint32Array {
  const people = new Set(train.map(({ person }, row) => person ?? row)).size;
  return Uint32Array.from([people, ...countsOf([...train, ...validation], labels), ...countsOf(test, labels)]);
}

/** Returns the number of people, and the counts of the training and the test rows. */
function partsOf([people = 0, ...both]: Uint32Array) {
  return { people, training: both.slice(0, both.length / 2), test: both.slice(both.length / 2) };
}

/**
 * Returns true if any count is small enough to need suppression. That includes the number of rows that lack a given label, which follows by
 * subtraction.
 */
function hasSmallCount(counts: Uint32Array): boolean {
  const { people, training, test } = partsOf(counts);
  const cells = [training, test].flatMap(([rows = 0, ...byLabel]) => [
    rows,
    ...byLabel.flatMap((count) => [count, rows - count]),
  ]);
  return [people, ...cells].some(isSmallCount);
}

/**
 * Returns a hospital's input to the sum if the terms suppress small counts. If any count is small, the small totals and all per-label
 * counts are rounded to multiples of `minShownCount`, up or down at random so that the sum is unbiased. A final 1 or 0 says whether they
 * were rounded.
 */
export function withoutSmallCounts(counts: Uint32Array, uniform: () => number): Uint32Array {
  if (!hasSmallCount(counts)) return Uint32Array.from([...counts, 0]);
  const rounded = (count: number): number => roundedDown(count + Math.floor(minShownCount * uniform()));
  const total = (count: number): number => (isSmallCount(count) ? rounded(count) : count);
  const partOf = ([rows = 0, ...byLabel]: readonly number[]): number[] => [total(rows), ...byLabel.map(rounded)];
  const { people, training, test } = partsOf(counts);
  return Uint32Array.from([total(people), ...partOf(training), ...partOf(test), 1]);
}

function shownAs(sum: Uint32Array, isRounded: boolean, round: (count: number) => number): Feasibility {
  const { people, training, test } = partsOf(sum);
  const shown = (count: number): number | null => (!isRounded ? count : count < minShownCount ? null : round(count));
  // Because counts are rounded independently, a label's count can exceed the total, so it is capped.
  const partOf = ([rows = 0, ...byLabel]: readonly number[]) => ({
    rows: shown(rows),
    byLabel: byLabel.map((count) => shown(Math.min(count, rows))),
  });
  return { training: partOf(training), test: partOf(test), people: shown(people), isRounded };
}

/**
 * Returns the feasibility counts to display for a sum of exact counts. If any count is small, all are rounded down and the small ones are
 * suppressed.
 */
export const feasibilityOf = (sum: Uint32Array): Feasibility => shownAs(sum, hasSmallCount(sum), roundedDown);

export function feasibilityIn({ counts }: Terms, sum: Uint32Array): Feasibility {
  if (!counts?.hidesSmallCounts) return feasibilityOf(sum);
  return shownAs(sum.subarray(0, -1), sum.at(-1) !== 0, (count) => count);
}
