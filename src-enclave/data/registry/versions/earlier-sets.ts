// Looks up the set (training, validation or test) that a row had when people last labelled the dataset. If a new import drew the split
// again, rows that a model had chosen for labelling would enter the test set, which would then no longer be a random sample.
// An earlier model would also be tested on its own training rows.

import { hash } from 'node:crypto';
import type { DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { ImportAnswers } from '../../../common/schemas/datasets/import-steps.ts';
import type { EarlierSet } from '../../import/build-content.ts';
import { rowValues } from '../row-values.ts';
import { enteredRows, tableVersions, type Store } from './earlier-imports.ts';

/** Returns the keys by which a row is recognised, best first. They are 48-bit numbers, so that a large dataset fits into memory. */
function keysOf({ first, second, person }: Parameters<EarlierSet>[0], id: string | undefined): number[] {
  const owner = person ?? id;
  const keys = [[first, second, owner], [first, second], ...(owner === undefined ? [] : [owner])];
  return keys.map((key) => hash('sha256', JSON.stringify(key), 'buffer').readUIntBE(0, 6));
}

/**
 * Returns null if nobody has labelled the dataset or trained on it, or if the answers ask for another split with a file or another seed.
 * @throws Failure dataset-damaged, dataset-missing.
 */
export async function earlierSets(store: Store, { task, split }: ImportAnswers): Promise<EarlierSet | null> {
  if (task === undefined || split?.split.kind !== 'ratio') return null;
  const imports = tableVersions(store, task.dataset);
  const isTrainedOn = store.datasets.usesOf(task.dataset).length > 0;
  const card = imports.find((one) => enteredRows(store, one).size > 0) ?? (isTrainedOn ? imports[0] : undefined);
  if (card?.split.seed !== split.split.seed) return null;
  const ids = rowValues(store.vault, 'row_id', card);
  const sets = new Map<number, DatasetRow['part']>();
  for await (const stored of store.datasets.allRows(card))
    for (const key of keysOf(stored, ids.get(stored.row))) sets.set(key, stored.part);
  return (redacted, id) =>
    keysOf(redacted, id)
      .map((key) => sets.get(key))
      .find((part) => part !== undefined);
}
