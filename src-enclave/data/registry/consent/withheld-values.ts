// Takes the values of unusable rows out of a dataset's table. What people entered is kept apart, and returns if the patient consents again.
// Predictions are deleted. So are record IDs, which may name the patient; only a keyed hash stays, by which a later file finds the row.
// A removed letter keeps its ID while its patient permits use, because removing the file that retracted it brings it back.

import { createHmac } from 'node:crypto';
import { z } from 'zod';
import { type TableOwner, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import type { DatasetRegistry } from '../datasets.ts';
import { GivenLabels, storedLabelsSchema } from '../given-labels.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { cellsSchema, insertCells, putRowValues, rowValues } from '../row-values.ts';
import { storedRevision } from './register-store.ts';

type Database = Pick<Vault, 'database'>;

const keptTables = ['given_label', 'second_label', 'reviewed_label', 'form_draft', 'row_history', 'row_place'] as const;
const deletedTables = ['row_prediction', 'row_detail'] as const;

const withheldSchema = z.array(z.object({ table: z.enum(keptTables), cells: cellsSchema }));

const ofRows = 'where dataset = ? and version = ? and row in (select value from json_each(?))';
const rowsIn = (card: TableOwner, rows: readonly number[]) => [
  card.dataset,
  tableVersionOf(card),
  JSON.stringify(rows),
];

export const recordIdHash = (vault: Pick<Vault, 'subkey'>, id: string): string =>
  createHmac('sha256', vault.subkey('person-key')).update(`record\0${id}`).digest('hex');

/** Returns the hashes of the record IDs that were deleted, and that no file has brought back. */
export function deletedRecordIds(vault: Database, card: TableOwner): Map<number, string> {
  const deleted = rowValues(vault, 'deleted_id', card);
  for (const row of deleted.size === 0 ? [] : rowValues(vault, 'row_id', card).keys()) deleted.delete(row);
  return deleted;
}

/** Returns what one table had for the rows that are unusable now. */
export function withheldCells(vault: Database, card: TableOwner, table: (typeof keptTables)[number]) {
  const all = [...rowValues(vault, 'withheld_row', card).values()].flatMap((value) =>
    withheldSchema.parse(JSON.parse(value)),
  );
  return all.flatMap((one) => (one.table === table ? [one.cells] : []));
}

/** Returns the rows, usable or not, whose value a person has entered or confirmed, with the positions of the labels that they chose. */
export function enteredLabels(vault: Database, card: TableOwner): Map<number, readonly number[]> {
  const store = new GivenLabels(vault, card);
  const entered = store.reviewed();
  for (const [row, { labels }] of store.all()) entered.set(row, labels);
  for (const table of ['reviewed_label', 'given_label'] as const)
    for (const { row, labels } of withheldCells(vault, card, table))
      entered.set(Number(row), storedLabelsSchema.parse(labels));
  return entered;
}

function deleteIds(vault: Vault, card: TableOwner, rows: readonly number[]): void {
  const { database } = vault;
  const where = rowsIn(card, rows);
  const ids = database.all(
    `select row, value from row_id ${ofRows}`,
    where,
    z.object({ row: z.int(), value: z.string() }),
  );
  putRowValues(
    vault,
    'deleted_id',
    card,
    ids.map(({ row, value }) => [row, recordIdHash(vault, value), null, null]),
  );
  database.run(`delete from row_id ${ofRows}`, where);
}

function withhold(vault: Vault, card: TableOwner, rows: readonly number[]): void {
  const { database } = vault;
  const where = rowsIn(card, rows);
  const entered = Map.groupBy(
    keptTables.flatMap((table) =>
      database.all(`select * from ${table} ${ofRows}`, where, cellsSchema).map((cells) => ({ table, cells })),
    ),
    ({ cells }) => cells['row'],
  );
  putRowValues(
    vault,
    'withheld_row',
    card,
    rows.map((row) => [row, JSON.stringify(entered.get(row) ?? []), null, null]),
  );
  for (const table of [...keptTables, ...deletedTables]) database.run(`delete from ${table} ${ofRows}`, where);
}

/** Puts the withheld values back into the table, except those of the `excluded` rows. Call it inside a transaction. */
export function releaseValues(vault: Database, card: TableOwner, excluded: ReadonlySet<number>): void {
  const released = [...rowValues(vault, 'withheld_row', card)].filter(([row]) => !excluded.has(row));
  for (const { table, cells } of released.flatMap(([, value]) => withheldSchema.parse(JSON.parse(value)))) {
    // The table may have moved to a later version in the meantime.
    insertCells(vault, table, { ...cells, version: tableVersionOf(card) });
  }
  vault.database.run(
    `delete from withheld_row ${ofRows}`,
    rowsIn(
      card,
      released.map(([row]) => row),
    ),
  );
}

/** True if a kill or a restore came between a change to the register and `withholdValues`. */
export function isWithholdingDue(vault: Database): boolean {
  const done = vault.database.one('select revision from withheld_until', [], z.object({ revision: z.number() }));
  return done?.revision !== storedRevision(vault);
}

/** Brings all tables into line with the register. It can be repeated at any time. @throws Failure disk-full, not-confined. */
export async function withholdValues({
  vault,
  datasets,
}: {
  readonly vault: Vault;
  readonly datasets: DatasetRegistry;
}): Promise<void> {
  const revision = storedRevision(vault);
  for (const dataset of datasets.names()) {
    const cards = datasets.storedCards(dataset).filter(({ labelled }) => !labelled);
    for (const card of new Map(cards.map((one) => [tableVersionOf(one), one])).values()) {
      const excluded = await datasets.excludedRows(card).catch(nullIfUnreadable);
      const marks = excluded?.size ? [...(await datasets.marks.of(card))] : [];
      const gate = datasets.consent.gateOf(dataset);
      vault.database.transaction(() => {
        // A process that has changed the register in the meantime does this itself.
        if (excluded === null || storedRevision(vault) !== revision) return;
        releaseValues(vault, card, excluded);
        deleteIds(
          vault,
          card,
          [...excluded].filter((row) => marks[row] && !gate.permits(marks[row])),
        );
        const withheld = rowValues(vault, 'withheld_row', card);
        withhold(
          vault,
          card,
          [...excluded].filter((row) => !withheld.has(row)),
        );
      });
    }
  }
  vault.database.run('update withheld_until set revision = ?', [revision]);
}
