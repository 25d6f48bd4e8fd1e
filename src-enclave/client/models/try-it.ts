// What a trained model makes of a case that a person typed, beside the base model, and which words decided. The text is read once
// and kept nowhere.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import type { DecidingWords, TryItResult } from '../../protocol/tried-models.ts';
import { formatCount } from '../../report/format.ts';
import { predictTexts, type Case, type Prediction } from '../../runs/predict/predict-texts.ts';
import { expectTexts, type Predictor } from '../../runs/predict/predictor.ts';
import { contrastOf, tokenShares } from '../../training/deciding-words.ts';
import { wordsIn } from '../../training/text-words.ts';
import type { OpenedModel } from './opened-models.ts';

async function predicted(model: Predictor, given: Case): Promise<Extract<Prediction, { read: unknown }>> {
  expectTexts(model, given.pair !== null, 'the second text');
  const prediction = expectDefined((await predictTexts(model, [given]))[0], 'prediction');
  if (prediction.kind === 'empty') throw new Failure('option-invalid', 'There is no text to try. Type one.');
  if (prediction.kind === 'too-long')
    throw new Failure(
      'data-invalid',
      `This is more than the ${formatCount(model.maxTokens)} tokens that the model can read. Shorten it.`,
    );
  return prediction;
}

/** @throws Failure option-invalid, data-invalid. */
export async function tryCase(model: OpenedModel, given: Case): Promise<TryItResult> {
  const adapter = await predicted(model, given);
  const base = await predicted({ ...model, parameters: model.initial, decision: null }, given);
  const { encoded, isTruncated } = adapter.read;
  return {
    labels: [...model.labels],
    base: base.kind === 'label' ? [...base.probabilities] : [],
    adapter: adapter.kind === 'label' ? [...adapter.probabilities] : [],
    answers:
      base.kind === 'written' && adapter.kind === 'written' ? { base: base.answer, adapter: adapter.answer } : null,
    passage: adapter.kind === 'label' ? adapter.passage : '',
    tokens: encoded.ids.length,
    isTruncated,
  };
}

/** Null where words cannot be told apart from the answer: the model writes, or is steered by words of its own. */
export async function wordsOfCase(model: OpenedModel, given: Case): Promise<DecidingWords | null> {
  const { parameters, labels, session, checkpoint } = model;
  if (labels.length < 2) return null;
  const prediction = await predicted(model, given);
  if (prediction.kind !== 'label') return null;
  const { read, label, probabilities } = prediction;
  const tokenizer = checkpoint.tokenizer();
  const text = read.encoded;
  const contrast = contrastOf(Float32Array.from(probabilities, (share, index) => (index === label ? 2 : share)));
  const shares = await tokenShares(session, tokenizer, text, contrast, parameters);
  if (shares === null) return null;
  const written = [read.text, ...(read.pair === null ? [] : [read.pair])];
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
