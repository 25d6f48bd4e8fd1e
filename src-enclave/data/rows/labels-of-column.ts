// Lists the labels in a file's column, so that a user can map them to a study's labels. If the user picks a column of clinical letters by
// mistake, its values are only counted and not shown.

import { LabelSpelling } from '../../common/schemas/datasets/label-spelling.ts';
import type { StudyRecipe } from '../../common/schemas/study/study.ts';
import type { ColumnChoice, ColumnLabels } from '../../common/schemas/study/study-record.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { distinctLabels } from './check-labels.ts';
import { isSafeToQuote } from '../readers/safe-to-quote.ts';
import { readRows } from './task-rows.ts';

/** The maximum number of distinct labels that are listed, since nobody maps more by hand. */
const maxListedLabels = 100;

/**
 * Returns the labels of the rows that would be used for training, and the number of those that are not shown.
 * @param known The study's labels, which are shown even if they are long.
 * @throws Failure if the rows cannot be read.
 */
export async function labelsOfColumn(
  path: string,
  { task, labels: known }: Pick<StudyRecipe, 'task' | 'labels'>,
  { text, pair, label }: ColumnChoice,
): Promise<ColumnLabels> {
  if (text === null || label === null) return { labels: [], others: 0 };
  const columns = { first: text, second: pair, outcome: label, person: null };
  const { raws } = await readRows({ path, task, seed: 0, maxCharacters: 0, labelHints: { known } }, columns, null, {});
  const all = distinctLabels(raws, specOf(task).target);
  const spelling = new LabelSpelling(known);
  const similar = new Set(spelling.similarTo(all).map(({ label: own }) => own));
  const isKnown = (one: string): boolean => similar.has(one) || known.includes(spelling.of(one));
  const labels = all.filter((one) => isKnown(one) || (all.length <= maxListedLabels && isSafeToQuote(one)));
  return { labels, others: all.length - labels.length };
}
