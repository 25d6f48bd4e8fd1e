// Finds the record ID and the place in the user's file of each row that a run reads. Both come from the dataset's table, so they are the
// ones that its export has, and withdrawn people have none.

import { expectDefined } from '../../../common/base/expect.ts';
import type { DataNote } from '../../../common/i18n/note-messages.ts';
import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import { fileOfRow, filesOf } from '../additions/dataset-files.ts';
import { lotOf } from '../labelled-versions.ts';
import { textMark } from '../row-marks.ts';
import type { DatasetTable } from './dataset-table.ts';
import { identifyingIdsNote } from './identifying-ids.ts';

/** `row` is counted from 1 in `file`. A field is null if it is unknown. */
export type RowOrigin = { readonly file: string | null; readonly row: number | null; readonly id: string | null };

export type RowOrigins = {
  /** The origins by the rows' positions in the version. */
  readonly byPosition: ReadonlyMap<number, RowOrigin>;
  /** A warning if the record IDs are identifiers. */
  readonly idNote: DataNote | null;
};

type TableEntry = {
  readonly position: number;
  readonly content: string;
  readonly hasValue: boolean;
  readonly origin: RowOrigin;
};

const contentOf = (row: DatasetRow): string => [row.part, row.person, row.addedIn, row.sourceRow, textMark(row)].join();

/**
 * A labelled version holds copies of some of the table's rows, so they are found by their content. Identical rows were copied in the order
 * of their lots. They get no origin if it is no longer certain which of them were copied.
 */
async function originsOfCopies(
  { data: { datasets } }: DatasetTable,
  card: DatasetCard,
  source: DatasetCard,
  entries: readonly TableEntry[],
): Promise<ReadonlyMap<number, RowOrigin>> {
  const originals = Map.groupBy(entries, ({ content }) => content);
  const copies: { readonly position: number; readonly content: string }[] = [];
  for await (const row of datasets.rows(card)) copies.push({ position: row.row, content: contentOf(row) });
  const origins = new Map<number, RowOrigin>();
  for (const [content, same] of Map.groupBy(copies, (copy) => copy.content)) {
    const all = originals.get(content) ?? [];
    const copied = all.length === same.length ? all : all.filter(({ hasValue }) => hasValue);
    if (copied.length !== same.length) continue;
    const inOrder = copied.toSorted((a, b) => lotOf(source, a.position) - lotOf(source, b.position));
    for (const [at, { position }] of same.entries()) origins.set(position, expectDefined(inOrder[at], 'row').origin);
  }
  return origins;
}

/** @param table The table of the import that `card` belongs to. @throws Failure not-permitted, dataset-damaged. */
export async function rowOrigins(table: DatasetTable, card: DatasetCard): Promise<RowOrigins> {
  const { data } = table;
  const files = filesOf(data, table.card);
  const entries: TableEntry[] = [];
  for await (const { row, source, sourceRow, id, human } of table.rows())
    entries.push({
      position: row,
      content: contentOf(source),
      hasValue: human !== null,
      origin: { file: fileOfRow(files, source)?.fileName ?? null, row: sourceRow, id },
    });
  const byPosition =
    card.labelled === undefined
      ? new Map(entries.map(({ position, origin }) => [position, origin]))
      : await originsOfCopies(table, card, data.datasets.version(card.dataset, card.labelled.of).card, entries);
  return { byPosition, idNote: identifyingIdsNote(data.vault, table.card) };
}
