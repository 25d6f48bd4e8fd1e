// Checks the list of labels in a run with differential privacy. The list is stored in the adapter without noise, so if it is derived from
// the rows, it reveals that somebody in the data has each label.

import { englishOr, failureFor } from '../../../common/i18n/failure-messages.ts';
import { sentence } from '../../../common/i18n/message.ts';
import { readSplit } from '../../../data/rows/split.ts';
import type { TaskDataset } from '../../../data/rows/task-data.ts';
import type { TrainOptions } from '../../../common/options/run-options.ts';
import { minShownCount } from '../../../common/schemas/study/count-terms.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';

type Chosen = Pick<TrainOptions, 'splitsByHash' | 'labels' | 'split' | 'data' | 'dataset'>;

/** Every binary question has these labels, so they reveal nothing. */
const plainLabel =
  /^(?:0|1|y|n|yes|no|true|false|positive|negative|present|absent|ja|nein|wahr|falsch|positiv|negativ)$/i;

async function areNamed({ labels, split, data, dataset }: Chosen): Promise<boolean> {
  // The built-in samples are synthetic, so their labels need no protection.
  if (labels !== null || (data ?? dataset) === null) return true;
  const file = split?.kind === 'file' ? await readSplit(split.path) : null;
  return file?.kind === 'fixed' && file.labels !== null;
}

/**
 * Returns a note if a DP-SGD run derives its labels from the rows, and null otherwise.
 * @throws Failure option-invalid if too few people have one of those labels, or if a form was inferred from the rows.
 */
export async function unprotectedLabelsNote(
  options: Chosen,
  { labels, examples, form, declaredForm }: TaskDataset,
): Promise<DataNote | null> {
  if (options.splitsByHash && form) {
    if (declaredForm !== undefined) return null;
    throw failureFor('option-invalid', 'formNotPrivate', {
      advice: sentence(options.dataset === null ? 'failures.defineForm' : 'failures.importWithSchema'),
    });
  }
  if (!options.splitsByHash || labels.length === 0 || (await areNamed(options))) return null;
  const people = labels.map(() => new Set<string | number>());
  for (const { label, annotations, person, row } of Object.values(examples).flat())
    for (const own of annotations ?? [{ label }]) people[own.label ?? -1]?.add(person ?? row);
  const rare = people.filter(({ size }) => size < minShownCount).length;
  if (rare > 0)
    throw failureFor('option-invalid', 'labelsNotPrivate', {
      minimum: minShownCount,
      rare: rare === 1 ? englishOr('one', 1) : String(rare),
    });
  if (labels.every((label) => plainLabel.test(label))) return null;
  return noteOf('labels-outside-noise', {}, 'List all possible labels with --labels.');
}
