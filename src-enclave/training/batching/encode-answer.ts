// A question and its answer as the token ids of a model that writes.

import type { Example } from '../../data/task-data.ts';
import type { ModelConfig } from '../../model/config.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { FreshText } from './encode.ts';

/** Of an answer whose length nobody knows or chose. */
export const usualAnswerTokens = 256;

/** In its model's chat format, up to where the answer begins. */
export function questionIds(question: string, tokenizer: TextTokenizer): readonly number[] {
  const { before, between } = tokenizer.chat();
  return tokenizer.encode(`${before}${question}${between}`, { addSpecialTokens: false }).ids;
}

/** A question that is too long loses its end: what the chat format puts after it stays. */
function cutQuestion(ids: readonly number[], tokenizer: TextTokenizer, room: number): readonly number[] {
  if (ids.length <= room) return ids;
  const closing = tokenizer.encode(tokenizer.chat().between, { addSpecialTokens: false }).ids.length;
  const keepStart = Math.max(0, room - closing);
  return [...ids.slice(0, keepStart), ...ids.slice(ids.length - (room - keepStart))];
}

/**
 * Question and answer have half of the tokens each. Where the reading is `whole`, each may take what the other does not need; an
 * answer that is still to be written (null) needs none of them, but some of the model's positions.
 */
function roomsOf(
  { maxTokens, whole }: Reading,
  { maxPositions }: ModelConfig,
  needed: { readonly question: number; readonly answer: number | null },
): { readonly question: number; readonly answer: number } {
  const half = Math.floor(maxTokens / 2);
  if (whole !== true) return { question: maxTokens - half, answer: half };
  if (needed.answer === null) {
    const toWrite = Math.min(usualAnswerTokens, Math.floor(maxPositions / 4));
    return { question: Math.min(maxTokens, maxPositions - toWrite), answer: 1 };
  }
  const answer = Math.min(needed.answer, Math.max(half, maxTokens - needed.question));
  return { question: maxTokens - answer, answer };
}

/** An answer that is cut has no token that ends it: the model does not learn to stop there. */
export function encodeAnswer(
  { first, answer }: Pick<Example, 'first' | 'answer'>,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  reading: Reading,
): { text: FreshText; truncated: boolean } {
  const { lead, endId } = tokenizer.chat();
  const end = endId ?? config.eosTokenIds[0];
  const asked = questionIds(first, tokenizer);
  const said = tokenizer.encode(`${lead}${answer ?? ''}`, { addSpecialTokens: false }).ids;
  const ended = end === undefined ? said : [...said, end];
  const room = roomsOf(reading, config, { question: asked.length, answer: answer === null ? null : ended.length });
  const question = cutQuestion(asked, tokenizer, room.question);
  const ids = [...question, ...ended.slice(0, room.answer)];
  const unread = asked.length - question.length + (answer === null ? 0 : Math.max(0, said.length - room.answer));
  const text = { ids, typeIds: ids.map(() => 0), target: { kind: 'completion', start: question.length } as const };
  return { text: unread === 0 ? text : { ...text, unread }, truncated: unread > 0 };
}
