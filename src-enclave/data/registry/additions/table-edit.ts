// Completes the changes that adding or removing a file makes to a dataset's table: it gives each merged patient one ID and one set,
// redacts the identifiers that reviewers have found, and computes the statistics of the next version. It stores nothing.

import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { parts } from '../../import/arrange-rows.ts';
import { ContentTally } from '../../import/content-tally.ts';
import type { Store } from '../versions/earlier-imports.ts';
import { missedWords, redactorOf } from '../questions/missed-words.ts';
import { textKey } from '../same-letter.ts';
import type { PooledRow } from '../stored-rows.ts';
import type { MergedPatients } from './merged-patients.ts';

type Part = DatasetRow['part'];

export type ChangedRow = { readonly before: PooledRow; readonly after: DatasetRow };

type Changes = {
  readonly edits: ReadonlyMap<number, DatasetRow>;
  readonly appended: readonly DatasetRow[];
  /** The positions of the letters that are removed in the next version. */
  readonly removed: ReadonlySet<number>;
  /** The labels that stay even if no row has them. */
  readonly labels: readonly string[];
  /** The identifiers to redact. By default these are the dataset's. */
  readonly words?: readonly string[];
};

export type TableEdit = Pick<Changes, 'appended'> & {
  readonly changed: readonly ChangedRow[];
  /** The stored rows that had such an identifier, as they were. What people entered for them may quote it too. */
  readonly redacted: readonly PooledRow[];
  readonly described: Pick<DatasetCard, 'labels' | 'statistics'>;
};

/** Of several sets, that which training has seen counts. */
export const earlierPart = (known: Part | undefined, part: Part): Part =>
  known && parts.indexOf(known) < parts.indexOf(part) ? known : part;

/** @throws Failure data-invalid, dataset-damaged. */
export async function completeEdit(
  { vault, datasets }: Store,
  card: DatasetCard,
  { edits, appended, removed, labels, words = missedWords(vault, card.dataset) }: Changes,
  patients: MergedPatients,
): Promise<TableEdit> {
  const sets = new Map<number | null, Part>();
  const idsInUse = new Map<number | null, Set<number | null>>();
  for (const mark of await datasets.marks.of(card)) {
    const group = patients.groupOf(mark);
    if (group === null) continue;
    sets.set(group, earlierPart(sets.get(group), mark.part));
    idsInUse.set(group, (idsInUse.get(group) ?? new Set<number | null>()).add(mark.person));
  }
  const tally = new ContentTally(card.task, labels);
  const people = new Set<string>();
  const count = (row: DatasetRow): void => {
    tally.add(row);
    if (row.person !== null) people.add(row.person);
  };
  const unified = (row: DatasetRow): DatasetRow => {
    const group = patients.groupOf(row);
    const own = patients.underOneId(row);
    if (group !== null && !sets.has(group)) sets.set(group, row.part);
    // A split file may have put the letters of one ID into several sets, which stay as they are.
    const isMerged = own.person !== row.person || (idsInUse.get(group)?.size ?? 0) > 1;
    return isMerged ? { ...own, part: sets.get(group) ?? row.part } : row;
  };
  const changed: ChangedRow[] = [];
  const redacted: PooledRow[] = [];
  const redact = redactorOf(card, words);
  for await (const before of datasets.allRows(card)) {
    const { row, ...stored } = before;
    const edited = unified(edits.get(row) ?? stored);
    // A removed letter is recognised by its text, so that must stay as it is.
    const after = removed.has(row) ? edited : redact(edited);
    if (after !== edited && textKey(edited) === textKey(stored)) redacted.push(before);
    if (edits.has(row) || after !== edited || after.person !== stored.person || after.part !== stored.part)
      changed.push({ before, after });
    if (!removed.has(row)) count(after);
  }
  const added = appended.map(unified);
  for (const row of added) count(row);
  return {
    changed,
    redacted,
    appended: added,
    described: tally.describe(people.size, card.statistics.lengths, labels),
  };
}
