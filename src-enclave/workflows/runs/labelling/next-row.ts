// Chooses the next row to label. Each part of the split is labelled in proportion to its size. Only training rows are chosen by
// priority, so the labelled validation and test rows remain a random sample of their part whenever labelling stops.

import type { DatasetRow } from '../../../common/schemas/datasets/dataset.ts';

type Pooled = Pick<DatasetRow, 'part'> & { readonly row: number };

/**
 * @param pool All rows, in random order.
 * @param priorities The priority of the rows that have been scored. If it is empty, no row is proposed.
 * @returns Null when every row has been answered.
 */
export function nextRow<Row extends Pooled>(
  pool: readonly Row[],
  answered: { readonly has: (row: number) => boolean },
  priorities: ReadonlyMap<number, number>,
): { readonly next: Row; readonly isProposed: boolean } | null {
  const [behind] = [...Map.groupBy(pool, ({ part }) => part).values()]
    .map((rows) => ({ all: rows.length, open: rows.filter(({ row }) => !answered.has(row)) }))
    .filter(({ open }) => open.length > 0)
    .map(({ all, open }) => ({ open, done: (all - open.length + 0.5) / all }))
    .toSorted((a, b) => a.done - b.done);
  const first = behind?.open[0];
  if (behind === undefined || first === undefined) return null;
  if (first.part !== 'train') return { next: first, isProposed: false };
  const priority = ({ row }: Row): number => priorities.get(row) ?? -Infinity;
  const next = behind.open.reduce((most, one) => (priority(one) > priority(most) ? one : most));
  return { next, isProposed: priorities.has(next.row) };
}
