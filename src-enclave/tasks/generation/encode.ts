// What a model that writes learns from, as token ids: a question and its answer, a conversation, or plain text.

import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import { isConversation, messagesIn, type Message } from '../../data/conversation.ts';
import type { Example } from '../../data/task-data.ts';
import type { ModelConfig } from '../../model/config.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { Completion } from '../../model/objectives/objective.ts';
import { sharedStart } from '../../model/tokenizer/chat-conversation.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../protocol/options/reading.ts';
import type { FreshText } from '../../training/batching/encode.ts';

/** Of an answer whose length nobody knows or chose. */
export const usualAnswerTokens = 256;

/** `answer` null: it is still to be written. */
type Written = Pick<Example, 'first' | 'answer'> & Partial<Pick<Example, 'row'>>;
type Model = Pick<ModelConfig, 'maxPositions' | 'eosTokenIds'>;

/** Between an answer and the token that ends it, a template may have white space. */
const endWithin = 3;

const plainIds = (text: string, tokenizer: TextTokenizer): readonly number[] =>
  tokenizer.encode(text, { addSpecialTokens: false }).ids;

function encoded(ids: readonly number[], target: Omit<Completion, 'kind'>, unread = 0): FreshText {
  return { ids, typeIds: ids.map(() => 0), target: { kind: 'completion', ...target }, ...(unread > 0 && { unread }) };
}

/** A question that is too long loses its end: what the chat format puts after it stays. */
function cutQuestion(ids: readonly number[], tokenizer: TextTokenizer, room: number): readonly number[] {
  if (ids.length <= room) return ids;
  const keepStart = Math.max(0, room - plainIds(tokenizer.chat().between, tokenizer).length);
  return [...ids.slice(0, keepStart), ...ids.slice(ids.length - (room - keepStart))];
}

/**
 * Question and answer have half of the tokens each. Where the reading is `whole`, each may take what the other does not need; an
 * answer that is still to be written (null) needs none of them, but some of the model's positions.
 */
function roomsOf(
  { maxTokens, whole }: Reading,
  { maxPositions }: Model,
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
function exchange(
  asked: readonly number[],
  said: readonly number[] | null,
  ...[tokenizer, config, reading]: [TextTokenizer, Model, Reading]
): FreshText {
  const end = tokenizer.chat().endId ?? config.eosTokenIds[0];
  const ended = [...(said ?? []), ...(end === undefined ? [] : [end])];
  const room = roomsOf(reading, config, { question: asked.length, answer: said === null ? null : ended.length });
  const question = cutQuestion(asked, tokenizer, room.question);
  const unread = asked.length - question.length + Math.max(0, (said?.length ?? 0) - room.answer);
  return encoded([...question, ...ended.slice(0, room.answer)], { start: question.length }, unread);
}

/**
 * The ids of transformers' apply_chat_template, and those of each answer: `said` without the token that ends it, `end` behind that.
 * No answers are looked for behind the first that ends past `most`.
 */
function throughTemplate(messages: readonly Message[], tokenizer: TextTokenizer, most: number) {
  const { text, answers } = tokenizer.conversation(messages);
  const ids = plainIds(text, tokenizer);
  // A token that reaches over the place belongs to what follows.
  const tokenAt = (place: number): number => sharedStart(plainIds(text.slice(0, place), tokenizer), ids);
  const turns: { readonly start: number; readonly said: number; readonly end: number }[] = [];
  for (const [from, to] of answers) {
    const [start, said] = [tokenAt(from), tokenAt(to)];
    const toEnd = ids.slice(said, said + endWithin).indexOf(tokenizer.chat().endId ?? -1);
    turns.push({ start, said: said + Math.max(0, toEnd), end: said + toEnd + 1 });
    if (said >= most) break;
  }
  return { ids, turns };
}

function withAnswer(turns: readonly Message[], answer: string | null, { system }: Reading): readonly Message[] {
  const opening =
    system === undefined || turns[0]?.role === 'system' ? [] : [{ role: 'system', content: system } as const];
  // Any word shows where an answer begins.
  return [...opening, ...turns, { role: 'assistant', content: answer ?? 'A' }];
}

/** One question and its answer. Without a system prompt, also without the one that a ChatML template would add. */
export function encodeAnswer({ first, answer }: Written, ...given: [TextTokenizer, Model, Reading]): FreshText {
  const [tokenizer, , reading] = given;
  if (answer === null && isConversation(first)) return encodeConversation({ first, answer }, ...given);
  if (reading.system === undefined) {
    const { before, between, lead } = tokenizer.chat();
    const said = answer === null ? null : plainIds(`${lead}${answer}`, tokenizer);
    return exchange(plainIds(`${before}${first}${between}`, tokenizer), said, ...given);
  }
  const { ids, turns } = throughTemplate(withAnswer([{ role: 'user', content: first }], answer, reading), tokenizer, 0);
  const { start, said } = expectDefined(turns[0], 'answer');
  return exchange(ids.slice(0, start), answer === null ? null : ids.slice(start, said), ...given);
}

/**
 * All turns as the model's template writes them; each answer is learned with the token that ends it. One that is too long loses its
 * last exchanges, so that no answer is learned without what led to it.
 * @throws Failure model-unsupported where the template refuses it.
 */
export function encodeConversation(
  { first, answer, row }: Written,
  ...given: [TextTokenizer, Model, Reading]
): FreshText {
  const [tokenizer, , reading] = given;
  const asked = messagesIn(first).map((turn) => (answer === null ? { ...turn, isContext: true as const } : turn));
  const { ids, turns } = inRow(answer === null ? undefined : row, () =>
    throughTemplate(withAnswer(asked, answer, reading), tokenizer, reading.maxTokens),
  );
  const fitting = answer === null ? [] : turns.filter(({ end }) => end <= reading.maxTokens);
  const last = fitting.at(-1);
  if (last === undefined) {
    const { start, said, end } = expectDefined(turns[0], 'answer');
    const text = exchange(ids.slice(0, start), answer === null ? null : ids.slice(start, said), ...given);
    const behind = ids.length - end > endWithin && answer !== null ? ids.length - end : 0;
    return encoded(text.ids, { start: completionStart(text) }, (text.unread ?? 0) + behind);
  }
  const target = { start: last.start, learned: fitting.map(({ start, end }) => [start, end] as const) };
  if (fitting.length === turns.length && ids.length - last.end <= endWithin)
    return encoded(ids.slice(0, reading.maxTokens), target);
  return encoded(ids.slice(0, last.end), target, ids.length - last.end);
}

function inRow<T>(row: number | undefined, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (row === undefined || !(error instanceof Failure)) throw error;
    throw new Failure(error.code, `Row ${row + 1}: ${error.message}`);
  }
}

/** Every token is learned, and the one that ends a text. Nothing is cut: a long text becomes windows of about one length. */
export function encodePlainText(
  { first }: Written,
  tokenizer: TextTokenizer,
  config: Model,
  reading: Reading,
): FreshText {
  const own = tokenizer.encode(first, { addSpecialTokens: true }).ids;
  const [end] = config.eosTokenIds;
  const ids = end === undefined || own.at(-1) === end ? own : [...own, end];
  const count = Math.ceil(ids.length / reading.maxTokens);
  const windows = Array.from({ length: count }, (_, window) => Math.floor((ids.length + window) / count));
  return { ...encoded(ids, { start: 0 }), ...(count > 1 && { windows }) };
}
