// Spans whose words were masked teach a model the mask, not the words: who trains one to find identifiers has to keep them.

import { noteOf } from '../protocol/words/note-words.ts';
import type { TaskDataset } from './task-data.ts';

export async function withMaskedSpansNoted(dataset: TaskDataset): Promise<TaskDataset> {
  const spans = dataset.examples.train.flatMap(({ first, annotations = [] }) =>
    annotations.flatMap(({ start, end }) => (start === undefined ? [] : [first.slice(start, end)])),
  );
  if (dataset.masking === undefined || spans.length === 0) return dataset;
  const { maskPattern } = await import('./identifiers/mask-text.ts');
  const args = { count: spans.filter((words) => words.search(maskPattern) >= 0).length, all: spans.length };
  return args.count === 0 ? dataset : { ...dataset, notes: [...dataset.notes, noteOf('spans-masked', args)] };
}
