// Chooses the classification head that training starts from: the model's published head if its labels match the data, or else a new one.

import type { TaskDataset } from '../../../data/rows/task-data.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { ClassificationHead } from '../../../ml/model/heads/classification-head.ts';
import {
  hasPublishedHead,
  inOrderOfClassifier,
  publishedClassifier,
} from '../../../ml/model/heads/published-classifier.ts';
import { withLabels } from '../run-data.ts';
import { supports } from '../../../common/schemas/tasks/index.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';

type StartingClassifier = {
  /** The dataset, with its labels in the classifier's order. */
  readonly dataset: TaskDataset;
  /** The published head, or null if training starts with a new one. */
  readonly published: ClassificationHead | null;
  /** Explains why the published head is not used. Null if it is used, if the model has none, or if it was not considered. */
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
