// Scores a generative model by generating responses for some test rows and comparing them with the expected ones. The prompts are not
// truncated to the length used in training.

import { expectDefined } from '../../../common/base/expect.ts';
import { responds } from '../../../common/schemas/tasks/index.ts';
import { responseIn, saidIn } from '../../../data/rows/conversation.ts';
import type { Example, TaskDataset } from '../../../data/rows/task-data.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { readingOf, type Reading } from '../../../common/options/reading.ts';
import type { Metrics } from '../../../common/schemas/results/metrics.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { keyOf } from '../../../ml/training/batching/known-windows.ts';
import { evenlySpread } from '../../../ml/training/evaluation/evaluation.ts';
import { regenerateResponses } from '../../../ml/training/generation/answers.ts';
import { maxPromptTokens, type ProgressOptions, type Writer } from '../../../ml/training/generation/drafts.ts';
import type { Answered, Trivial } from '../../../ml/training/evaluation/generation-metrics.ts';
import { normaliseAnswer } from '../../../ml/training/evaluation/text-metrics.ts';
import { restatesInput } from '../../../ml/training/grounding/restating.ts';
import { encodeRows } from '../encode-rows.ts';

type Model = { readonly checkpoint: Checkpoint; readonly definition: ModelDefinition };

export type TextToAnswer = EncodedText & { readonly trivial?: Trivial };

/**
 * Returns the commonest reference, or null if none occurs twice. It is taken from the held-out rows, which favours this baseline a little,
 * and reads no training row outside differential privacy.
 */
function commonestResponse(examples: readonly Example[]): string | null {
  const responses = examples.map(({ answer }) => responseIn(answer ?? '').content);
  const [commonest = []] = [...Map.groupBy(responses, normaliseAnswer).values()].toSorted(
    (a, b) => b.length - a.length,
  );
  return commonest[1] ?? null;
}

/** Encodes at most `count` evenly spaced examples for generation. Returns an empty list for a classifier and for a form. */
export async function textsToAnswer(
  dataset: TaskDataset,
  examples: readonly Example[],
  { checkpoint, definition }: Model,
  reading: Reading,
  count: number,
): Promise<readonly TextToAnswer[]> {
  if (definition.head.kind !== 'languageModel' || reading.form || count === 0) return [];
  const test = evenlySpread(examples, count);
  const chosen = { ...dataset, examples: { train: [], validation: [], test } };
  // An adapter that was trained without the `whole` setting keeps the token limit that it was trained with. Others accept
  // prompts as long as the model allows.
  const maxTokens = Math.max(reading.maxTokens, reading.whole ? maxPromptTokens(definition) : 0);
  const whole = { ...readingOf(reading), maxTokens };
  const { texts } = (await encodeRows(chosen, checkpoint.tokenizer(), checkpoint.config, whole)).test;
  if (!responds(dataset.task)) return texts;
  const commonest = commonestResponse(examples);
  return texts.map((text, at) => ({
    ...text,
    // A system prompt is an instruction, and copying it too would weaken the baseline that repeats the input.
    trivial: { copy: saidIn(expectDefined(test[at], 'row').first, 'system'), commonest },
  }));
}

/** The responses that one model has generated after and before training, by the text's tokens. They are patient data. */
export type KnownResponses = Readonly<Record<'trained' | 'initial', Map<string, Answered>>>;

export const noKnownResponses = (): KnownResponses => ({ trained: new Map(), initial: new Map() });

/** Returns the response to each text. It generates those that `known` lacks, and adds them to it. */
export async function responsesTo(
  writer: Writer,
  texts: readonly EncodedText[],
  known: KnownResponses['trained'],
  patience: ProgressOptions,
): Promise<readonly Answered[]> {
  const missing = texts.filter((text) => !known.has(keyOf(text)));
  for (const [at, row] of (await regenerateResponses(writer, missing, patience)).entries())
    known.set(keyOf(expectDefined(missing[at], 'text')), row);
  return texts.map((text) => expectDefined(known.get(keyOf(text)), 'response'));
}

/**
 * Returns the metrics of the generated responses, or an empty object if there are no texts.
 * @param initial The parameters before training, to compare with. Null skips the comparison.
 * @param fields The JSON fields whose counts a study adds up.
 * @param known Share this between calls that score the same model on overlapping texts.
 */
export async function scoreGeneration(
  writer: Writer,
  texts: readonly TextToAnswer[],
  initial: Float32Array | null,
  patience: ProgressOptions,
  fields: readonly string[] = [],
  known = noKnownResponses(),
): Promise<Partial<Metrics>> {
  if (texts.length === 0) return {};
  const answers = await responsesTo(writer, texts, known.trained, patience);
  const before = initial && (await responsesTo({ ...writer, parameters: initial }, texts, known.initial, patience));
  const { withMarks, writtenMetrics } = await import('../../../ml/training/evaluation/generation-metrics.ts');
  const rows = answers.map((row, at) => ({ ...row, trivial: texts[at]?.trivial }));
  const decoded = (writer.decoding ?? 'plain') !== 'plain' && { decoding: writer.decoding };
  if (!restatesInput(texts)) return { ...writtenMetrics(rows, before, fields), ...decoded };
  const { onHeartbeat } = patience;
  const checked = await withMarks(await withMarks(rows, 'wanted', onHeartbeat), 'written', onHeartbeat);
  const checkedBefore = before && (await withMarks(before, 'written', onHeartbeat));
  return { ...writtenMetrics(checked, checkedBefore, fields), ...decoded };
}
