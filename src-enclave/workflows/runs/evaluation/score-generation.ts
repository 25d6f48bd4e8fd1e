// Scores a generative model by generating responses for some test rows and comparing them with the expected ones. The prompts are not
// truncated to the length used in training.

import type { Example, TaskDataset } from '../../../data/rows/task-data.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { readingOf, type Reading } from '../../../common/options/reading.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { evenlySpread } from '../../../ml/training/evaluation/evaluation.ts';
import { regenerateResponses, maxPromptTokens, type Writer } from '../../../ml/training/generation/answers.ts';
import { encodeRows } from '../encode-rows.ts';

type Model = { readonly checkpoint: Checkpoint; readonly definition: ModelDefinition };

/** Encodes at most `count` evenly spaced examples for generation. Returns an empty list for a classifier and for a form. */
export async function textsToAnswer(
  dataset: TaskDataset,
  examples: readonly Example[],
  { checkpoint, definition }: Model,
  reading: Reading,
  count: number,
): Promise<readonly EncodedText[]> {
  if (definition.head.kind !== 'languageModel' || reading.form || count === 0) return [];
  const chosen = { ...dataset, examples: { train: [], validation: [], test: evenlySpread(examples, count) } };
  // An adapter that was trained without the `whole` setting, as in earlier releases, keeps the token limit that it was trained with. Others
  // accept prompts as long as the model allows.
  const maxTokens = Math.max(reading.maxTokens, reading.whole ? maxPromptTokens(definition) : 0);
  const whole = { ...readingOf(reading), maxTokens };
  return (await encodeRows(chosen, checkpoint.tokenizer(), checkpoint.config, whole)).test.texts;
}

/**
 * Returns the metrics of the generated responses, or an empty object if there are no texts.
 * @param initial The parameters before training, to compare with. Null skips the comparison.
 * @param fields The JSON fields whose counts a study adds up.
 */
export async function scoreGeneration(
  writer: Writer,
  texts: readonly EncodedText[],
  initial: Float32Array | null,
  patience: Parameters<typeof regenerateResponses>[2],
  fields: readonly string[] = [],
): Promise<Partial<Metrics>> {
  if (texts.length === 0) return {};
  const answers = await regenerateResponses(writer, texts, patience);
  const before = initial && (await regenerateResponses({ ...writer, parameters: initial }, texts, patience));
  return (await import('../../../ml/training/evaluation/generation-metrics.ts')).writtenMetrics(
    answers,
    before,
    fields,
  );
}
