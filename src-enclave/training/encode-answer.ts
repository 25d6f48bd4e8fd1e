// A question and its answer as the token ids of a model that writes.

import type { Example } from '../data/task-data.ts';
import type { ModelConfig } from '../model/config.ts';
import type { Encoded, TextTokenizer } from '../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../protocol/reading.ts';
import type { FreshText } from './encode.ts';

/** Half of the tokens are the answer's, whatever the question takes of the other half. */
export function encodeAnswer(
  example: Example,
  tokenizer: TextTokenizer,
  config: ModelConfig,
  { maxTokens }: Reading,
): { text: FreshText; truncated: boolean } {
  const answerRoom = Math.floor(maxTokens / 2);
  const prompt = encodeQuestion(example.first, tokenizer, maxTokens - answerRoom);
  const { lead, endId } = tokenizer.chat();
  const answer = tokenizer.encode(`${lead}${example.answer ?? ''}`, { addSpecialTokens: false, maxTokens: answerRoom });
  const end = answer.ids.length < answerRoom ? (endId ?? config.eosTokenIds[0]) : undefined;
  const ids = [...prompt.ids, ...answer.ids, ...(end === undefined ? [] : [end])];
  const text = { ids, typeIds: ids.map(() => 0), label: -1, answerStart: prompt.ids.length };
  return { text, truncated: answer.truncated || prompt.truncated };
}

/**
 * A question as its model is asked it, up to where the answer begins. One that is too long loses its end: what the
 * model's chat format puts after it stays.
 */
export function encodeQuestion(question: string, tokenizer: TextTokenizer, room: number): Encoded {
  const { before, between } = tokenizer.chat();
  const { ids } = tokenizer.encode(`${before}${question}${between}`, { addSpecialTokens: false });
  if (ids.length <= room) return { ids, truncated: false };
  const closing = tokenizer.encode(between, { addSpecialTokens: false }).ids.length;
  const keepStart = Math.max(0, room - closing);
  return { ids: [...ids.slice(0, keepStart), ...ids.slice(ids.length - (room - keepStart))], truncated: true };
}
