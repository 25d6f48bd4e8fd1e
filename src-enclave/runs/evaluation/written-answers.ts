// Whether a model that writes says what was wanted: it answers some test rows, which it reads whole even where training cut them.

import type { Example, TaskDataset } from '../../data/task-data.ts';
import type { Checkpoint } from '../../model/checkpoint.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { readingOf, type Reading } from '../../protocol/options/reading.ts';
import type { Metrics } from '../../protocol/results/metrics.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { evenlySpread } from '../../training/evaluation/evaluation.ts';
import { answerAnew, mostAskedTokens, type Writer } from '../../training/generation/answers.ts';
import { encodeRows } from '../encode-rows.ts';

type Model = { readonly checkpoint: Checkpoint; readonly definition: ModelDefinition };

/** At most `count` of the examples, evenly spread; none for a model that gives labels. */
export async function textsToAnswer(
  dataset: TaskDataset,
  examples: readonly Example[],
  { checkpoint, definition }: Model,
  reading: Reading,
  count: number,
): Promise<readonly EncodedText[]> {
  if (definition.head.kind !== 'languageModel' || count === 0) return [];
  const chosen = { ...dataset, examples: { train: [], validation: [], test: evenlySpread(examples, count) } };
  // Adapters of versions that halved every row are asked as they were trained.
  const maxTokens = Math.max(reading.maxTokens, reading.whole ? mostAskedTokens(definition) : 0);
  const whole = { ...readingOf(reading), maxTokens };
  return (await encodeRows(chosen, checkpoint.tokenizer(), checkpoint.config, whole)).test.texts;
}

/** Nothing without texts. @param initial What training began with, where the model is to be seen beside that. */
export async function scoreWriting(
  writer: Writer,
  texts: readonly EncodedText[],
  initial: Float32Array | null,
  patience: Parameters<typeof answerAnew>[2],
): Promise<Partial<Metrics>> {
  if (texts.length === 0) return {};
  const answers = await answerAnew(writer, texts, patience);
  const before = initial && (await answerAnew({ ...writer, parameters: initial }, texts, patience));
  return (await import('../../training/evaluation/written-metrics.ts')).writtenMetrics(answers, before);
}
