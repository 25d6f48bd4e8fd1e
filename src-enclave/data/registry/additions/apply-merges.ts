// Carries merges of patients to all datasets that they reach. Each gets a new version, in which a merged patient has one ID and one set.

import type { Stores } from '../stores.ts';
import { isUsable } from '../questions/other-questions.ts';
import { nullIfUnreadable } from '../row-marks.ts';
import { changeMark, tableVersions } from '../versions/earlier-imports.ts';
import { MergedPatients, hasUnappliedMerges } from './merged-patients.ts';
import { storeEdit } from './store-edit.ts';
import { completeEdit } from './table-edit.ts';
import { removedRowsOf } from './table-lineage.ts';

/** Skips the datasets that are damaged or whose permission has ended. @throws Failure not-permitted, disk-full. */
export async function applyMerges(data: Stores, atMs: number): Promise<void> {
  for (const dataset of data.datasets.names()) {
    const [card] = tableVersions(data, dataset);
    if (!card || !(await hasUnappliedMerges(data, card)) || !isUsable(data, dataset, atMs)) continue;
    const mark = changeMark(data, dataset);
    const removed = await removedRowsOf(data, card);
    const changes = { edits: new Map(), appended: [], removed, labels: card.labels, words: [] };
    const edit = await completeEdit(data, card, changes, new MergedPatients(data, dataset)).catch(nullIfUnreadable);
    if (edit === null) continue;
    await storeEdit(
      data,
      { ...edit, card, mark, request: { dataset }, lasting: {}, returning: [] },
      { action: 'dataset.imported', role: 'system', fileName: '', atMs, onStored: () => undefined },
    );
  }
}
