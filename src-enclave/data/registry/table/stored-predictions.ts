// Records which model the predictions in a dataset's table come from, and their details. A table never
// mixes the predictions of two models.

import { z } from 'zod';
import { rowSpansSchema, tableModelSchema, type TableModel } from '../../../common/schemas/datasets/dataset-table.ts';
import { type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { rowValue } from '../row-values.ts';

type Store = Pick<Vault, 'database'>;

/** `labels` gives the order of the probabilities. Release 0.3.0 stored neither. */
const storedModelSchema = z.object({
  model: tableModelSchema,
  fingerprint: z.string(),
  labels: z.array(z.string()).optional(),
});

const detailsSchema = z.object({
  probabilities: z.array(z.number()).optional(),
  /** The supporting passage as offsets, so that it cannot outlive a later redaction. `textLength` shows whether they still apply. */
  passage: z
    .object({ field: z.enum(['first', 'second']), start: z.int(), end: z.int(), textLength: z.int() })
    .optional(),
  spans: z.array(rowSpansSchema.element).optional(),
  notes: z.array(
    z.enum([
      'empty',
      'too-long',
      'truncated',
      'noSpan',
      'shorter',
      'longer',
      'wording',
      'limit',
      'loop',
      'unsupported',
    ]),
  ),
});
export type PredictionDetails = z.infer<typeof detailsSchema>;

export function tableModelOf({ database }: Store, dataset: string) {
  const found = database.one(
    'select body from table_model where dataset = ?',
    [dataset],
    z.object({ body: z.string() }),
  );
  return found && storedModelSchema.parse(JSON.parse(found.body));
}

/** Deletes the stored predictions unless they have the same fingerprint. @throws Failure disk-full. */
export function setTableModel(
  { database }: Store,
  dataset: string,
  model: TableModel,
  fingerprint: string,
  labels?: readonly string[],
): void {
  database.transaction(() => {
    if (tableModelOf({ database }, dataset)?.fingerprint !== fingerprint)
      for (const table of ['row_prediction', 'row_detail'])
        database.run(`delete from ${table} where dataset = ?`, [dataset]);
    database.run('insert or replace into table_model values (?, ?)', [
      dataset,
      JSON.stringify({ model, fingerprint, labels }),
    ]);
  });
}

/** Reads one row at a time, because a model can have thousands of labels and only an export needs their probabilities. */
export function predictionDetails(store: Store, card: DatasetCard, row: number): PredictionDetails | null {
  const json = rowValue(store, 'row_detail', card, row);
  return json === null ? null : detailsSchema.parse(JSON.parse(json));
}

export function deletePrediction({ database }: Store, card: DatasetCard, row: number): void {
  for (const table of ['row_prediction', 'row_detail'])
    database.run(`delete from ${table} where dataset = ? and version = ? and row = ?`, [
      card.dataset,
      tableVersionOf(card),
      row,
    ]);
}
