// Turns a decoder into a classifier that is asked a question about each text (docs/train.md#classify-by-asking-a-large-model). The head
// reads the position at which the model would begin its response. Stored adapters depend on the prompt and on the number of layers, so
// never change either.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { layerOf } from './adapters/lora.ts';
import type { Checkpoint } from './checkpoint.ts';
import { isEncoder } from './config.ts';
import type { TextTokenizer } from './tokenizer/text-tokenizer.ts';
import { askedLayers } from '../../common/options/reading.ts';

type Asked = { readonly question?: string | null | undefined };

/**
 * Returns the model without the layers that a classifier with a question omits. Without a question, the model is unchanged.
 * @throws Failure option-invalid for an encoder, which is then closed.
 */
export function forQuestion(checkpoint: Checkpoint, asked: Asked | null): Checkpoint {
  if (typeof asked?.question !== 'string') return checkpoint;
  const { config, weights, name } = checkpoint;
  if (isEncoder(config)) {
    checkpoint.close();
    throw failureFor('option-invalid', 'questionNeedsGenerative', { name });
  }
  const layers = askedLayers(config.layers);
  const tensors = new Map([...weights.tensors].filter(([tensor]) => (layerOf(tensor) ?? 0) < layers));
  return { ...checkpoint, config: { ...config, layers }, weights: { ...weights, tensors } };
}

/** Returns the tokens before and after a text: the start of the user's turn, and the question with the start of the response. */
export function questionTokens(
  tokenizer: TextTokenizer,
  question: string,
): Readonly<Record<'before' | 'after', readonly number[]>> {
  const { before, between } = tokenizer.chat();
  const idsOf = (text: string): readonly number[] => tokenizer.encode(text, { addSpecialTokens: false }).ids;
  return { before: idsOf(before), after: idsOf(`\n\n${question}${between}`) };
}

/** Returns a tokenizer whose `join` surrounds one text with the question's tokens, in place of the model's special tokens. */
export function withQuestion(tokenizer: TextTokenizer, { question }: Asked): Pick<TextTokenizer, 'encode' | 'join'> {
  if (typeof question !== 'string') return tokenizer;
  const { before, after } = questionTokens(tokenizer, question);
  return {
    ...tokenizer,
    join: (text, _second, { maxTokens }) => {
      const room = Math.max(0, maxTokens - before.length - after.length);
      const ids = [...before, ...text.slice(0, room), ...after];
      return { ids, typeIds: ids.map(() => 0), truncated: text.length > room };
    },
  };
}

/** Returns the range [start, end) of a window's tokens that is not part of the question's prompt. */
export function textRange(tokenizer: TextTokenizer, { question }: Asked, tokens: number): readonly [number, number] {
  if (typeof question !== 'string') return [0, tokens];
  const { before, after } = questionTokens(tokenizer, question);
  return [before.length, tokens - after.length];
}

const minTextTokens = 8;

/** @throws Failure option-invalid if the question leaves almost no tokens for a text, or for a passage of half a window. */
export function expectRoomForText(
  tokenizer: TextTokenizer,
  { question, maxTokens, window }: Asked & { readonly maxTokens: number; readonly window?: number | undefined },
): void {
  if (typeof question !== 'string') return;
  const { before, after } = questionTokens(tokenizer, question);
  const [taken, limit] = [before.length + after.length, Math.min(maxTokens, Math.floor((window ?? Infinity) / 2))];
  if (taken + minTextTokens <= limit) return;
  throw failureFor('option-invalid', 'questionTooLong', { taken: String(taken), limit: String(limit) });
}
