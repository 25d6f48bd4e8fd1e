// Rewrites the stored files without the letters that the register lists as erased. Every row keeps its position and its marks, and every
// version keeps its hash. Each step can be repeated.

import { z } from 'zod';
import { sumBy } from '../../../common/base/sums.ts';
import {
  type DatasetCard,
  type DatasetRow,
  type Segment,
  datasetCardSchema,
  segmentsOf,
  tableVersionOf,
} from '../../../common/schemas/datasets/dataset.ts';
import { unfilled } from '../../../common/schemas/tasks/fields/index.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { readableMarks } from '../consent/known-patients.ts';
import { itemId } from '../consent/register-store.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { tablesOfRows } from '../row-values.ts';
import type { Stores } from '../stores.ts';
import { rewriteSegment, sizedSegments } from '../table/edited-content.ts';
import { traceOf } from './erased-letters.ts';

type Store = Pick<Stores, 'vault' | 'datasets'>;

function emptied(row: DatasetRow): DatasetRow {
  const { part, person, stored, sourceRow, addedIn, file, resource } = row;
  const content = { first: '', second: null, outcome: unfilled, year: null, group: null };
  return { ...content, part, person, stored, sourceRow, addedIn, file, resource, erased: traceOf(row) };
}

/** Deletes the rows' values, drafts and history. Only the hashes of their record IDs stay. */
function deleteValues(vault: Vault, card: DatasetCard, rows: ReadonlySet<number>): void {
  const where = 'where dataset = ? and version = ? and row in (select value from json_each(?))';
  const values = [card.dataset, tableVersionOf(card), JSON.stringify([...rows])];
  // An entry in this table keeps a prediction that is under way from being stored.
  vault.database.run(`update withheld_row set value = '[]' ${where}`, values);
  for (const table of tablesOfRows(vault))
    if (table !== 'withheld_row' && table !== 'deleted_id') vault.database.run(`delete from ${table} ${where}`, values);
}

/** Lets the version read the new files, and leaves the old ones to `eraseRemoved`. */
function replaceSegments({ vault, datasets }: Store, card: DatasetCard, segments: Segment[]): void {
  const { dataset, version } = card;
  vault.database.transaction(() => {
    for (const { contentSha256 } of segmentsOf(card))
      vault.database.run('insert or ignore into replaced_file values (?)', [contentSha256]);
    // The version may have been signed while its files were written.
    const replaced = datasetCardSchema.parse({ ...datasets.version(dataset, version).card, segments });
    const sql = 'update dataset_version set card = ? where dataset = ? and version = ?';
    vault.database.run(sql, [JSON.stringify(replaced), dataset, version]);
  });
}

/** Returns false if a damaged file could not be rewritten. */
async function emptyRows(store: Store, dataset: string): Promise<boolean> {
  const { vault, datasets } = store;
  const gate = datasets.consent.gateOf(dataset);
  const versions = datasets.storedCards(dataset);
  // Versions share most of their files, so each is rewritten once.
  const rewritten = new Map<string, Segment | null>();
  let isComplete = true;
  for (const card of versions) {
    const marks = await readableMarks(store, card);
    isComplete &&= marks !== null;
    const erased = gate.erasedRows(card, marks ?? []);
    const table = versions.findLast((one) => !one.labelled && tableVersionOf(one) === tableVersionOf(card));
    if (card === table) vault.database.transaction(() => deleteValues(vault, card, erased));
    const due = [...erased].filter((row) => !marks?.[row]?.isErased);
    const segments: Segment[] = [];
    for (const segment of due.length === 0 ? [] : sizedSegments(card)) {
      const start = sumBy(segments, ({ rows }) => rows);
      const own = new Set(due.map((row) => row - start).filter((row) => row >= 0 && row < segment.rows));
      const key = `${segment.contentSha256} ${[...own].join()}`;
      if (own.size > 0 && !rewritten.has(key)) {
        const edit = (row: DatasetRow, at: number): DatasetRow => (own.has(at) ? emptied(row) : row);
        rewritten.set(key, await rewriteSegment(vault.content, card, segment, edit).catch(nullIfUnreadable));
      }
      isComplete &&= rewritten.get(key) !== null;
      segments.push(rewritten.get(key) ?? segment);
    }
    if (segments.length > 0) replaceSegments(store, card, segments);
  }
  return isComplete;
}

/** Returns the IDs (`itemId`) of the register's erasures that have been carried out. */
export function finishedErasures({ database }: Vault): Set<string> {
  const finished = database.all('select id from finished_erasure', [], z.object({ id: z.string() }));
  return new Set(finished.map(({ id }) => id));
}

/** Carries out the register's unfinished erasures. Returns the datasets whose damage prevents that. @throws Failure disk-full. */
export async function finishErasures(store: Store): Promise<string[]> {
  const { database } = store.vault;
  const finished = finishedErasures(store.vault);
  const open = store.datasets.consent.register.items.flatMap((item) =>
    item.kind === 'removal' && item.erased && !finished.has(itemId(item)) ? item : [],
  );
  const damaged: string[] = [];
  if (open.length === 0) return damaged;
  for (const dataset of new Set(open.map((item) => item.dataset)))
    if (!(await emptyRows(store, dataset))) damaged.push(dataset);
  await store.datasets.eraseRemoved();
  // The write-ahead log still has the pages with the deleted values.
  database.all('pragma wal_checkpoint(TRUNCATE)', [], z.unknown());
  for (const item of open)
    if (!damaged.includes(item.dataset))
      database.run('insert or ignore into finished_erasure values (?)', [itemId(item)]);
  return damaged;
}
