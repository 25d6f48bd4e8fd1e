// What a trained model makes of a case that a person typed, beside the base model, and which words decided. The text is read once
// and kept nowhere.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import type { DecidingWords, TryItResult } from '../../protocol/tried-models.ts';
import { writeAnswers } from '../../training/answers.ts';
import { contrastOf, tokenShares } from '../../training/deciding-words.ts';
import { decide, softmax } from '../../training/decision.ts';
import { encodeExamples, type EncodedText } from '../../training/encode.ts';
import { wordsIn } from '../../training/text-words.ts';
import type { OpenedModel } from './opened-models.ts';

type Case = { readonly text: string; readonly pair: string | null };

function expectFitting({ task }: OpenedModel, { text, pair }: Case): void {
  if (text.trim() === '') throw new Failure('option-invalid', 'There is no text to try. Type one.');
  const isPair = task === 'pair' || task === 'context';
  if (isPair && (pair === null || pair.trim() === ''))
    throw new Failure('option-invalid', 'This adapter was trained on two texts. Type the second one as well.');
  if (!isPair && pair !== null)
    throw new Failure('option-invalid', 'This adapter was trained on single texts. Leave out the second one.');
}

function encoded(
  model: OpenedModel,
  { text, pair }: Case,
): { readonly text: EncodedText; readonly isTruncated: boolean } {
  const example = { row: 0, first: text, second: pair, label: 0, answer: null };
  const { checkpoint } = model;
  const { texts, truncated } = encodeExamples([example], checkpoint.tokenizer(), checkpoint.config, model);
  return { text: expectDefined(texts[0], 'text'), isTruncated: truncated > 0 };
}

async function logitsOf({ session }: OpenedModel, text: EncodedText, parameters: Float32Array): Promise<Float32Array> {
  return (await session.predict([text], 1, parameters)).logits;
}

/** The likeliest answer of each, no longer than those the model was trained on. */
async function answersOf(model: OpenedModel, question: string): Promise<{ base: string; adapter: string }> {
  const { checkpoint, session, initial, parameters, maxTokens } = model;
  const write = async (values: Float32Array): Promise<string> => {
    const writer = { session, tokenizer: checkpoint.tokenizer(), parameters: values, maxTokens };
    return expectDefined((await writeAnswers(writer, [question], 1))[0], 'answer');
  };
  return { base: await write(initial), adapter: await write(parameters) };
}

/** @throws Failure option-invalid, data-invalid. */
export async function tryCase(model: OpenedModel, given: Case): Promise<TryItResult> {
  expectFitting(model, given);
  const { initial, parameters, labels, task } = model;
  const { text, isTruncated } = encoded(model, given);
  const isWriting = task === 'generation';
  return {
    labels: [...labels],
    base: isWriting ? [] : [...softmax(await logitsOf(model, text, initial))],
    adapter: isWriting ? [] : [...decide(await logitsOf(model, text, parameters), model.decision).probabilities],
    answers: isWriting ? await answersOf(model, given.text) : null,
    tokens: text.ids.length,
    isTruncated,
  };
}

/** Null where words cannot be told apart from the answer: the model writes, or is steered by words of its own. */
export async function wordsOfCase(model: OpenedModel, given: Case): Promise<DecidingWords | null> {
  expectFitting(model, given);
  const { parameters, labels, task, session, checkpoint } = model;
  if (task === 'generation' || labels.length < 2) return null;
  const tokenizer = checkpoint.tokenizer();
  const { text } = encoded(model, given);
  const contrast = contrastOf(await logitsOf(model, text, parameters));
  const shares = await tokenShares(session, tokenizer, text, contrast, parameters);
  if (shares === null) return null;
  const written = [given.text, ...(given.pair === null ? [] : [given.pair])];
  const texts = wordsIn(written, [...text.ids], tokenizer).map((words) =>
    words.map((word) => ({
      text: word.text,
      share: shares.subarray(word.from, word.to).reduce((sum, share) => sum + share, 0),
    })),
  );
  const largest = Math.max(Number.MIN_VALUE, ...texts.flat().map(({ share }) => Math.abs(share)));
  return {
    answer: expectDefined(labels[contrast.indexOf(1)], 'answer'),
    against: expectDefined(labels[contrast.indexOf(-1)], 'other answer'),
    texts: texts.map((words) => words.map((word) => ({ ...word, share: word.share / largest }))),
  };
}
