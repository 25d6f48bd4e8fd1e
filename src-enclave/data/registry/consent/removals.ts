// Turns the positions of letters that leave into the register's items.

import { type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Store } from '../versions/earlier-imports.ts';
import type { RowMark } from '../row-marks.ts';
import { readableMarks } from './known-patients.ts';
import { layoutOf, type Removal } from './register-content.ts';

/** Covers every text that these rows have had in the versions of their table. Rows that are already removed are skipped. */
export async function removalOf(store: Store, card: DatasetCard, positions: readonly number[]): Promise<Removal[]> {
  const { dataset } = card;
  const layout = layoutOf(card);
  const gate = store.datasets.consent.gateOf(dataset);
  const rows = new Map<string, [number, number]>();
  for (const { card: other } of positions.length === 0 ? [] : store.datasets.versionsOf(dataset)) {
    if (layoutOf(other) !== layout || tableVersionOf(other) !== tableVersionOf(card)) continue;
    const marks = (await readableMarks(store, other)) ?? [];
    const removed = gate.removedRows(other, marks);
    for (const row of positions) {
      const text = marks[row]?.text;
      if (text !== undefined && !removed.has(row)) rows.set(`${row} ${text}`, [row, text]);
    }
  }
  return rows.size === 0 ? [] : [{ kind: 'removal', dataset, layout, rows: [...rows.values()], order: gate.nextOrder }];
}

/** Returns the items that keep a version's removed letters out of a copy, which has the same positions but may have other texts. */
export async function copiedRemovals({ datasets }: Store, source: DatasetCard, copy: DatasetCard): Promise<Removal[]> {
  const { dataset } = source;
  const marks = [...(await datasets.marks.of(copy))];
  const removed = datasets.consent.gateOf(dataset).removedRows(source, [...(await datasets.marks.of(source))]);
  const rows = marks.flatMap(({ text }, row): Removal['rows'] => (removed.has(row) ? [[row, text]] : []));
  return rows.length === 0 ? [] : [{ kind: 'removal', dataset, layout: layoutOf(copy), rows }];
}

/** Returns the items by which removed letters are used again in a new version. Store them in the transaction that registers it. */
export function returnOf(
  { datasets }: Store,
  card: DatasetCard,
  marks: readonly RowMark[],
  positions: readonly number[],
): Removal[] {
  const { dataset, version: returnsIn } = card;
  const gate = datasets.consent.gateOf(dataset);
  const removed = gate.removedRows(card, marks);
  const rows = positions.flatMap((row): Removal['rows'] =>
    removed.has(row) && marks[row] ? [[row, marks[row].text]] : [],
  );
  return rows.length === 0
    ? []
    : [{ kind: 'removal', dataset, layout: layoutOf(card), rows, order: gate.nextOrder, returnsIn }];
}
