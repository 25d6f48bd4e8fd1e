// Adds a note if annotated spans contain redaction placeholders. A model would then learn the placeholder instead of the words, so a model
// that should find identifiers must be trained on unredacted text.

import { noteOf } from '../../common/i18n/note-messages.ts';
import type { TaskDataset } from './task-data.ts';

export async function withMaskedSpansNoted(dataset: TaskDataset): Promise<TaskDataset> {
  const spans = dataset.examples.train.flatMap(({ first, annotations = [] }) =>
    annotations.flatMap(({ start, end }) => (start === undefined ? [] : [first.slice(start, end)])),
  );
  if (dataset.masking === undefined || spans.length === 0) return dataset;
  const { maskPattern } = await import('../identifiers/redact-text.ts');
  const args = { count: spans.filter((words) => words.search(maskPattern) >= 0).length, all: spans.length };
  return args.count === 0 ? dataset : { ...dataset, notes: [...dataset.notes, noteOf('spans-masked', args)] };
}
