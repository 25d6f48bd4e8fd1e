// Reads the first rows of a file as training would, so that the app can show how they are understood before anything starts.

import type { CheckedReading } from '../../common/schemas/datasets/plausibility.ts';
import { maxTestRunRows, type FileToCheck } from '../../common/schemas/results/test-run.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { distinctLabels } from './check-labels.ts';
import { summariseLabels } from './label-summary.ts';
import { isSafeToQuote } from '../readers/safe-to-quote.ts';
import { readRows } from './task-rows.ts';

/** With more distinct values than this, and few rows for each, the column may hold free text, so none of its values is shown. */
const maxListedLabels = 100;

/** @throws Failure if the rows cannot be read. */
export async function checkFile(
  path: string,
  { reading, task, text, pair, answer, labels }: FileToCheck,
): Promise<CheckedReading> {
  const { raws, notes } = await readRows(
    {
      path,
      task,
      labels,
      reading: { encoding: reading.encoding ?? undefined, sheet: reading.sheet ?? undefined },
      seed: 0,
      maxCharacters: 0,
      firstRows: maxTestRunRows,
    },
    { first: text, second: pair, outcome: answer, person: null },
    null,
    {},
  );
  const { target } = specOf(task);
  const found = distinctLabels(raws, target);
  const numbers = new Map(found.map((label, number) => [label, number]));
  const rows = raws.map(({ row, outcome }) => ({
    row,
    ...target.numbered(outcome, (label) => numbers.get(label) ?? 0),
  }));
  const areLabels = found.length <= maxListedLabels || 2 * found.length <= raws.length;
  const names = found.map((label) => (areLabels && isSafeToQuote(label) ? label : null));
  return { ...summariseLabels(names, rows), rows: raws.length, notes: [...notes] };
}
