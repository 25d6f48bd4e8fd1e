// New texts to what a trained model makes of them: the one way for a file and for a typed case. Texts and passages are record data:
// they go to the caller and nowhere else.

import { expectDefined } from '../../base/expect.ts';
import { Failure, throwIfCancelled } from '../../base/failure.ts';
import { usualBatch } from '../../protocol/options/usual-numbers.ts';
import { writeAnswers } from '../../training/generation/answers.ts';
import { planEvaluation } from '../../training/batching/batches.ts';
import { decide } from '../../training/evaluation/decision.ts';
import { encodeExamples, type EncodedText } from '../../training/batching/encode.ts';
import { decidingPassage, type DecidingPassage } from '../../training/attribution/passage.ts';
import { writes } from '../../protocol/tasks/index.ts';
import type { Predictor } from './predictor.ts';

export type Case = { readonly text: string; readonly pair: string | null };

/** A case as the model reads it: masked as in training. */
type ReadCase = Case & { readonly kind: 'read'; readonly encoded: EncodedText; readonly isTruncated: boolean };
type Unanswered = { readonly kind: 'empty' } | { readonly kind: 'too-long' };

type Answer =
  | {
      readonly kind: 'label';
      readonly label: number;
      readonly probabilities: readonly number[];
      readonly passage: DecidingPassage;
    }
  | { readonly kind: 'written'; readonly answer: string };

export type Prediction = Unanswered | (Answer & { readonly read: ReadCase });

function readCase(model: Predictor, given: Case, mask: (text: string) => string): ReadCase | Unanswered {
  const { checkpoint } = model;
  if (given.text.trim() === '' || given.pair?.trim() === '') return { kind: 'empty' };
  const text = mask(given.text);
  const pair = given.pair === null ? null : mask(given.pair);
  const example = { row: 0, first: text, second: pair, label: 0, answer: null };
  try {
    const { texts, truncated } = encodeExamples([example], checkpoint.tokenizer(), checkpoint.config, model);
    // From half a question, a model that writes makes an answer up.
    if (truncated > 0 && model.whole === true) return { kind: 'too-long' };
    return { kind: 'read', text, pair, encoded: expectDefined(texts[0], 'text'), isTruncated: truncated > 0 };
  } catch (error) {
    if (error instanceof Failure && error.code === 'data-invalid') return { kind: 'too-long' };
    throw error;
  }
}

function passageOf(model: Predictor, read: ReadCase, windowLogits: Float32Array, label: number): DecidingPassage {
  const { text, pair, encoded, isTruncated } = read;
  // Of one sequence that was cut, no part stands out, and the whole was not read.
  if (encoded.windows === undefined) return { window: 0, text: isTruncated ? '' : (pair ?? text).trim() };
  const reader = { definition: model.session.definition, tokenizer: model.checkpoint.tokenizer(), reading: model };
  return decidingPassage(reader, { first: text, second: pair }, windowLogits, label);
}

async function answersTo(model: Predictor, batch: readonly ReadCase[], signal?: AbortSignal): Promise<Answer[]> {
  const { session, parameters, checkpoint, task, labels, decision } = model;
  if (writes(task)) {
    const writer = { ...model, tokenizer: checkpoint.tokenizer() };
    const questions = batch.map(({ text }) => text);
    const written = await writeAnswers(writer, questions, usualBatch(task), signal);
    return written.map((answer) => ({ kind: 'written', answer }));
  }
  const texts = batch.map(({ encoded }) => encoded);
  const { logits, windowLogits } = await session.predict(texts, usualBatch(task), parameters, signal);
  return batch.map((read, row) => {
    const { label, probabilities } = decide(logits.subarray(row * labels.length, (row + 1) * labels.length), decision);
    const passage = passageOf(model, read, expectDefined(windowLogits[row], 'logits'), label);
    return { kind: 'label', label, probabilities: [...probabilities], passage };
  });
}

/** One for each case, in their order. The same cases together give the same bits. @throws Failure cancelled. */
export async function predictTexts(
  model: Predictor,
  cases: readonly Case[],
  signal?: AbortSignal,
): Promise<readonly Prediction[]> {
  const { masking } = model;
  // Its lists of names and terms take long to load.
  const masks = masking === null ? null : await import('../../data/identifiers/default-masked.ts');
  const all = cases.map((given) => readCase(model, given, (text) => masks?.maskedAs(masking, text) ?? text));
  const read = all.filter((one) => one.kind === 'read');
  const answers = new Map<ReadCase, Answer | undefined>();
  const lengths = read.map(({ encoded }) => encoded.ids.length);
  for (const indices of planEvaluation(lengths, usualBatch(model.task))) {
    throwIfCancelled(signal);
    const batch = indices.map((index) => expectDefined(read[index], 'case'));
    const answered = await answersTo(model, batch, signal);
    for (const [row, one] of batch.entries()) answers.set(one, answered[row]);
  }
  return all.map((one) => (one.kind === 'read' ? { ...expectDefined(answers.get(one), 'answer'), read: one } : one));
}
