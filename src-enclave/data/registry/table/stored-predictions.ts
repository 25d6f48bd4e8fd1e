// Records which model the predictions in a dataset's table come from. A table never mixes the predictions of two models.

import { z } from 'zod';
import { tableModelSchema, type TableModel } from '../../../common/schemas/datasets/dataset-table.ts';
import type { Vault } from '../../../security/storage/vault.ts';

type Store = Pick<Vault, 'database'>;

export function tableModelOf({ database }: Store, dataset: string) {
  const found = database.one(
    'select body from table_model where dataset = ?',
    [dataset],
    z.object({ body: z.string() }),
  );
  return found && z.object({ model: tableModelSchema, fingerprint: z.string() }).parse(JSON.parse(found.body));
}

/** Deletes the stored predictions unless they have the same fingerprint. @throws Failure disk-full. */
export function setTableModel({ database }: Store, dataset: string, model: TableModel, fingerprint: string): void {
  database.transaction(() => {
    if (tableModelOf({ database }, dataset)?.fingerprint !== fingerprint)
      database.run('delete from row_prediction where dataset = ?', [dataset]);
    database.run('insert or replace into table_model values (?, ?)', [dataset, JSON.stringify({ model, fingerprint })]);
  });
}
