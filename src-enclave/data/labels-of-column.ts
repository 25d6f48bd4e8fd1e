// The labels that a file's rows have, for a person who says which is which. Whoever takes a column of letters for the labels is
// told how many there are, and not what they say.

import { LabelSpelling } from '../protocol/datasets/label-spelling.ts';
import type { StudyRecipe } from '../protocol/study/study.ts';
import type { ColumnChoice, ColumnLabels } from '../protocol/study/study-record.ts';
import { specOf } from '../protocol/tasks/index.ts';
import { distinctLabels } from './check-labels.ts';
import { isTellable } from './readers/tellable.ts';
import { readRows } from './task-rows.ts';

/** Nobody maps more by hand. */
const mostLabels = 100;

/** Of the rows that would be learned from. @param known Those of the study, which may be long. @throws Failure as reading them does. */
export async function labelsOfColumn(
  path: string,
  { task, labels: known }: Pick<StudyRecipe, 'task' | 'labels'>,
  { text, pair, label }: ColumnChoice,
): Promise<ColumnLabels> {
  if (text === null || label === null) return { labels: [], others: 0 };
  const columns = { first: text, second: pair, outcome: label, person: null };
  const { raws } = await readRows({ path, task, seed: 0, mostCharacters: 0 }, columns, null, {});
  const all = distinctLabels(raws, specOf(task).target);
  const spelling = new LabelSpelling(known);
  const isKnown = (one: string): boolean => known.includes(spelling.of(one));
  const labels = all.filter((one) => isKnown(one) || (all.length <= mostLabels && isTellable(one)));
  return { labels, others: all.length - labels.length };
}
