// Which row is read next. Each part of the split gets its share of the reading; only training rows are ever proposed, so that those of
// the other parts are a random sample of their people's rows, whenever the reading ends.

import { groupBy } from '../../base/group-by.ts';
import type { DatasetRow } from '../../protocol/datasets/dataset.ts';

type Pooled = Pick<DatasetRow, 'part'> & { readonly row: number };

/**
 * @param pool In random order. @param doubts Of the rows that a model has judged; empty: nothing is proposed.
 * @returns Null when all are answered.
 */
export function nextRow<Row extends Pooled>(
  pool: readonly Row[],
  answered: { readonly has: (row: number) => boolean },
  doubts: ReadonlyMap<number, number>,
): { readonly next: Row; readonly isProposed: boolean } | null {
  const [behind] = [...groupBy(pool, ({ part }) => part).values()]
    .map((rows) => ({ all: rows.length, open: rows.filter(({ row }) => !answered.has(row)) }))
    .filter(({ open }) => open.length > 0)
    .map(({ all, open }) => ({ open, done: (all - open.length + 0.5) / all }))
    .toSorted((a, b) => a.done - b.done);
  const first = behind?.open[0];
  if (behind === undefined || first === undefined) return null;
  if (first.part !== 'train') return { next: first, isProposed: false };
  const doubt = ({ row }: Row): number => doubts.get(row) ?? -1;
  const next = behind.open.reduce((most, one) => (doubt(one) > doubt(most) ? one : most));
  return { next, isProposed: doubts.has(next.row) };
}
