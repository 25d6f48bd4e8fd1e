// Records which model the predictions in a dataset's table come from, and their details. A table never
// mixes the predictions of two models.

import { z } from 'zod';
import {
  predictionNotesSchema,
  rowSpansSchema,
  tableModelSchema,
  textPlaceSchema,
  type TableModel,
} from '../../../common/schemas/datasets/dataset-table.ts';
import { filledValueSchema } from '../../../common/schemas/results/filled-form.ts';
import { checkedResponseSchema } from '../../../common/schemas/results/generation-metrics.ts';
import { type DatasetCard, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { rowValue } from '../row-values.ts';

type Store = Pick<Vault, 'database'>;

/** `labels` gives the order of the probabilities. It is absent if the predictions have none. */
const storedModelSchema = z.object({
  model: tableModelSchema,
  fingerprint: z.string(),
  labels: z.array(z.string()).optional(),
});

/** A passage is stored as offsets, so that it cannot outlive a later redaction. `textLength` shows whether they still apply. */
const passageSchema = textPlaceSchema.extend({ textLength: z.int() });

const detailsSchema = z.object({
  probabilities: z.array(z.number()).optional(),
  /** The passage that supports a single predicted label, and those of any other labels. */
  passage: passageSchema.optional(),
  passages: z.array(passageSchema.extend({ label: z.string() })).optional(),
  spans: z.array(rowSpansSchema.element).optional(),
  /** The passage and the doubt of each field of the dataset's form. */
  form: z
    .object({ fields: z.array(filledValueSchema.pick({ quote: true, review: true })), textLength: z.int() })
    .optional(),
  checked: checkedResponseSchema.optional(),
  notes: predictionNotesSchema,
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

/** Reads one row at a time, because a model can have thousands of labels. */
export function predictionDetails(store: Store, card: DatasetCard, row: number): PredictionDetails | null {
  const json = rowValue(store, 'row_detail', card, row);
  return json === null ? null : detailsSchema.parse(JSON.parse(json));
}

/** Returns the probability of one label in every predicted row. */
export function probabilitiesOf(store: Store, card: DatasetCard, label: string): Map<number, number | null> {
  const at = tableModelOf(store, card.dataset)?.labels?.indexOf(label) ?? -1;
  if (at < 0) return new Map();
  const sql = `select json_group_array(json_array(row, value ->> ?)) as json from row_detail where dataset = ? and version = ?`;
  const keys = [`$.probabilities[${at}]`, card.dataset, tableVersionOf(card)];
  const found = store.database.one(sql, keys, z.object({ json: z.string() }));
  return new Map(z.array(z.tuple([z.int(), z.number().nullable()])).parse(JSON.parse(found?.json ?? '[]')));
}

export function deletePrediction({ database }: Store, card: DatasetCard, row: number): void {
  for (const table of ['row_prediction', 'row_detail'])
    database.run(`delete from ${table} where dataset = ? and version = ? and row = ?`, [
      card.dataset,
      tableVersionOf(card),
      row,
    ]);
}
