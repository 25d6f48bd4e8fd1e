// Which classifier a training begins with: the one that the model was published with where its labels are those of the rows, else a
// new one.

import type { TaskDataset } from '../../data/task-data.ts';
import type { Checkpoint } from '../../model/checkpoint.ts';
import type { ClassificationHead } from '../../model/heads/classification-head.ts';
import { hasPublishedHead, inOrderOfClassifier, publishedClassifier } from '../../model/heads/published-classifier.ts';
import { withLabels } from '../run-data.ts';
import { supports } from '../../protocol/tasks/index.ts';
import { noteOf, type DataNote } from '../../protocol/words/note-words.ts';

type StartingClassifier = {
  /** Its labels in the classifier's order. */
  readonly dataset: TaskDataset;
  /** Null for a new one. */
  readonly published: ClassificationHead | null;
  /** Why the model's own is left out; null where it has none, or goes on. */
  readonly note: DataNote | null;
};

export function startingClassifier(checkpoint: Checkpoint, dataset: TaskDataset, isNew: boolean): StartingClassifier {
  if (isNew || !supports(dataset.task, 'published-classifier')) return { dataset, published: null, note: null };
  const own = publishedClassifier(checkpoint);
  if (own === null)
    return { dataset, published: null, note: hasPublishedHead(checkpoint) ? noteOf('last-layer-left-out') : null };
  const labels = inOrderOfClassifier(dataset.labels, own);
  if (labels !== null) return { dataset: withLabels(dataset, labels), published: own.head, note: null };
  const shown = own.labels.slice(0, 8).join(', ') + (own.labels.length > 8 ? ', …' : '');
  const note = noteOf('classifier-left-out', { answers: shown });
  return { dataset, published: null, note };
}
