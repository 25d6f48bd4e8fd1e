// How many rows a hospital has, and how many of them have each label, as integers that add up; and what may be shown of their sum.

import type { Parts } from '../../data/split.ts';
import { smallestCount } from '../../protocol/study/count-terms.ts';
import type { Feasibility } from '../../protocol/study/counts.ts';
import type { RowTarget } from '../../protocol/tasks/spec.ts';

type Row = RowTarget & { readonly person?: string };

export const rowCountsLength = (labels: number): number => 1 + 2 * (1 + labels);

function countsOf(rows: readonly Row[], labels: number): readonly number[] {
  const counts = Array.from({ length: labels }, () => 0);
  for (const { label, annotations = [] } of rows)
    for (const own of new Set(label === null ? annotations.map((one) => one.label) : [label]))
      counts[own] = (counts[own] ?? 0) + 1;
  return [rows.length, ...counts];
}

/** People, then rows and rows by label: of training with validation, and of the test. */
export function rowCounts({ train, validation, test }: Parts<readonly Row[]>, labels: number): Uint32Array {
  const people = new Set(train.map(({ person }, row) => person ?? row)).size;
  return Uint32Array.from([people, ...countsOf([...train, ...validation], labels), ...countsOf(test, labels)]);
}

export function feasibilityOf(sum: Uint32Array): Feasibility {
  const [people = 0, ...both] = sum;
  const [training, test] = [both.slice(0, both.length / 2), both.slice(both.length / 2)];
  // Also the rows that lack a label.
  const cells = [training, test].flatMap(([rows = 0, ...byLabel]) => [
    rows,
    ...byLabel.flatMap((count) => [count, rows - count]),
  ]);
  const isRounded = [people, ...cells].some((count) => count > 0 && count < smallestCount);
  const shown = (count: number): number | null => {
    if (!isRounded) return count;
    return count < smallestCount ? null : count - (count % smallestCount);
  };
  const partOf = ([rows = 0, ...byLabel]: readonly number[]) => ({ rows: shown(rows), byLabel: byLabel.map(shown) });
  return { training: partOf(training), test: partOf(test), people: shown(people), isRounded };
}
