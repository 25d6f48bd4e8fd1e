// Presents a dataset's unlabelled rows as the input of a prediction. A dataset stores no readable ID, so each row is identified by its number
// in the imported file.

import { throwIfCancelled } from '../../base/failure.ts';
import { hasPair, type Task } from '../../protocol/tasks/index.ts';
import type { UnlabelledRows } from '../../registry/unlabelled-rows.ts';
import type { NewSource } from '../../runs/predict/new-rows.ts';
import type { TableOptions } from '../../runs/predict/table-lines.ts';
import { isSignedOff } from '../../protocol/datasets/dataset.ts';

export function restSource(
  { source, read, hasFileRows }: UnlabelledRows,
  task: Task,
): NewSource & Pick<TableOptions, 'hasFileRows' | 'hidesPassages'> {
  return {
    name: source.title,
    hasFileRows,
    hidesPassages: !isSignedOff(source),
    columns: { text: 'text', pair: hasPair(task) ? 'pair' : null, id: null, label: null },
    async *rows(signal) {
      for await (const { row, sourceRow = row + 1, first, second } of read()) {
        throwIfCancelled(signal);
        yield { row: sourceRow, id: null, text: first, pair: second, truth: null };
      }
    },
  };
}
