// Finds the rows of an earlier import in the newest one. Two rows are the same record if they have the same redacted text, and the same
// record ID, REDCap event and patient where both imports have those. A position in the file never counts, and neither does an ID alone,
// because some systems number the rows of each export from 1.

import { sha256OfJson } from '../../../common/base/digest.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { LeftReason } from '../../../common/schemas/datasets/earlier-values.ts';
import type { PooledRow } from '../labelled-versions.ts';
import { rowValues } from '../row-values.ts';
import { patientColumnOf, type Store } from './earlier-imports.ts';

/** A row without its text. `content` is the hash of the text and the patient. */
export type MatchedRow = Pick<PooledRow, 'row' | 'part' | 'person' | 'outcome'> & {
  readonly id: string | null;
  readonly content: string;
};
type Match = { readonly from: MatchedRow; readonly to: MatchedRow | 'unmatched' | 'ambiguous' };

export const contentOf = ({ first, second, person }: PooledRow): string => sha256OfJson([first, second, person]);

/** Matches the `wanted` rows of `earlier`, except those whose patient is withdrawn from either version. @throws Failure dataset-damaged. */
export async function matchRows(
  store: Store,
  earlier: DatasetCard,
  newest: DatasetCard,
  wanted: ReadonlySet<number>,
): Promise<Match[]> {
  const comparesIds = earlier.recordId === newest.recordId;
  const comparesPatients = [earlier, newest].every((card) => patientColumnOf(card) !== undefined);
  const comparesEvents = [earlier, newest].every((card) => rowValues(store.vault, 'row_place', card).size > 0);
  /** Groups the selected rows by record. Withdrawn rows are included as null, because they can make a match ambiguous. */
  const group = async (card: DatasetCard, isSelected: (key: string, row: number) => boolean) => {
    const ids = rowValues(store.vault, 'row_id', card);
    const events = rowValues(store.vault, 'row_place', card);
    const groups = new Map<string, (MatchedRow | null)[]>();
    const excluded = await store.datasets.excludedRows(card);
    for await (const stored of store.datasets.allRows(card)) {
      const { row, part, person, outcome, first, second } = stored;
      const id = ids.get(row) ?? null;
      const event = events.get(row) ?? null;
      const key = sha256OfJson([first, second, comparesIds && id, comparesEvents && event, comparesPatients && person]);
      if (!isSelected(key, row)) continue;
      const rows = groups.get(key) ?? [];
      rows.push(excluded.has(row) ? null : { row, part, person, outcome, id, content: contentOf(stored) });
      groups.set(key, rows);
    }
    return groups;
  };
  const entered = await group(earlier, (_, row) => wanted.has(row));
  const before = await group(earlier, (key) => entered.has(key));
  const now = await group(newest, (key) => entered.has(key));
  return [...entered].flatMap(([key, rows]) => {
    const [found, ...others] = now.get(key) ?? [];
    const isUnique = others.length === 0 && before.get(key)?.length === 1;
    const to = found === undefined ? 'unmatched' : isUnique ? found : 'ambiguous';
    return rows.flatMap((from): Match[] => (from === null || to === null ? [] : [{ from, to }]));
  });
}

/** What becomes of one earlier value. It has neither property if the newest version needs nothing from it. */
export type Transfer = {
  /** Stores the value with its row in the newest version. */
  readonly write?: () => void;
  /** Why the value, or a part of it, stays in the earlier version. */
  readonly left?: LeftReason;
  /** The value's place in the order of labelling. */
  readonly order?: number;
};
export type PlanTransfer = (from: MatchedRow, to: MatchedRow) => Transfer;
