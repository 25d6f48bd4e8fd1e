// Tokenises the training examples of a generative model: a question with its response, a conversation, or plain text.

import { expectDefined } from '../../../common/base/expect.ts';
import { Failure, translatable } from '../../../common/base/failure.ts';
import { isConversation, messagesIn, responseIn, type Message } from '../../../data/rows/conversation.ts';
import type { Example } from '../../../data/rows/task-data.ts';
import type { ModelConfig } from '../../model/config.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { Completion } from '../../model/objectives/objective.ts';
import { commonPrefixLength } from '../../model/tokenizer/chat-conversation.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { Reading } from '../../../common/options/reading.ts';
import type { FreshText } from '../../training/batching/encode.ts';
import { defaultResponseTokens } from '../../training/generation/response-length.ts';
import type { ReasoningFormat } from '../../model/tokenizer/reasoning-format.ts';

/** Separates the reasoning that a response begins with. The opening tag is missing if it was part of the prompt, as with DeepSeek-R1. */
function separated(turn: Message): Message {
  const end = turn.content.lastIndexOf('</think>');
  const inline = turn.content.slice(0, end).trimStart();
  if (end === -1 || inline.indexOf('<think>') > 0) return turn;
  const reasoning = [turn.reasoning ?? '', inline.replace(/^<think>/, '').trim()].join('\n').trim();
  return { ...turn, content: turn.content.slice(end + '</think>'.length).trimStart(), reasoning };
}

type PreparedTurns = {
  readonly messages: readonly Message[];
  /** The reasoning block to write before the last response. Null if the model is not trained to reason. */
  readonly block: string | null;
};

/**
 * Prepares the turns of a row, which end with a response. Chat templates write reasoning only for the last response. A model that is
 * trained to reason therefore gets earlier responses with reasoning as context only, since they would teach it to skip its reasoning.
 * `leftOut` counts the responses whose reasoning is not trained on.
 */
function withReasoning(
  turns: readonly Message[],
  format: ReasoningFormat,
  { thinking }: Reading,
): PreparedTurns & { readonly leftOut: number } {
  let [block, leftOut]: [string | null, number] = [null, 0];
  const messages = turns.map((turn, place): Message => {
    if (turn.role !== 'assistant' || turn.isContext) return turn;
    // For a model that knows no reasoning blocks, <think> is ordinary text in a response.
    const response = format.isNative || thinking === true ? separated(turn) : turn;
    const { reasoning = '' } = response;
    if (thinking === true && place === turns.length - 1) block = format.opening + reasoning + format.closing;
    else if (reasoning !== '') {
      leftOut++;
      if (thinking === true) return { ...turn, isContext: true };
    }
    return response;
  });
  return { messages, block, leftOut };
}

/** `answer` is null if the response is still to be generated. */
type Written = Pick<Example, 'first' | 'answer'> & Partial<Pick<Example, 'row'>>;
type Model = Pick<ModelConfig, 'maxPositions' | 'eosTokenIds'>;

/** Marks where a response begins that is still to be generated. */
const placeholder = 'A';

/** The number of tokens after a response in which to look for the end-of-turn token. A template may put white space between them. */
const endWithin = 3;

const plainIds = (text: string, tokenizer: TextTokenizer): readonly number[] =>
  tokenizer.encode(text, { addSpecialTokens: false }).ids;

function encoded(ids: readonly number[], target: Omit<Completion, 'kind'>, unread = 0): FreshText {
  return { ids, typeIds: ids.map(() => 0), target: { kind: 'completion', ...target }, ...(unread > 0 && { unread }) };
}

/**
 * Truncates a prompt that is too long, and keeps the tokens that the chat template puts after it. An instruction may precede or follow its
 * document, so new runs cut the middle.
 */
function cutQuestion(
  ids: readonly number[],
  tokenizer: TextTokenizer,
  room: number,
  { truncation }: Reading,
): readonly number[] {
  if (ids.length <= room) return ids;
  const free = Math.max(0, room - plainIds(tokenizer.chat().between, tokenizer).length);
  const keepStart = truncation === 'middle' ? Math.ceil(free / 2) : free;
  return [...ids.slice(0, keepStart), ...ids.slice(ids.length - (room - keepStart))];
}

/**
 * Returns the token budgets of the question and the response, which are half each by default. If `whole` is set, each may use what the
 * other does not need. A response that is still to be generated (null) then takes none of the budget, but some of the model's positions are
 * reserved for it.
 */
function tokenBudgets(
  { maxTokens, whole }: Reading,
  { maxPositions }: Model,
  needed: { readonly question: number; readonly answer: number | null },
): { readonly question: number; readonly answer: number } {
  const half = Math.floor(maxTokens / 2);
  if (whole !== true) return { question: maxTokens - half, answer: half };
  if (needed.answer === null) {
    const toWrite = Math.min(defaultResponseTokens, Math.floor(maxPositions / 4));
    return { question: Math.min(maxTokens, maxPositions - toWrite), answer: 1 };
  }
  const answer = Math.min(needed.answer, Math.max(half, maxTokens - needed.question));
  return { question: maxTokens - answer, answer };
}

/** Joins a question and its response. A truncated response has no end token, so the model does not learn to stop there. */
function exchange(
  asked: readonly number[],
  said: readonly number[] | null,
  ...[tokenizer, config, reading]: [TextTokenizer, Model, Reading]
): FreshText {
  const end = tokenizer.chat().endId ?? config.eosTokenIds[0];
  const ended = [...(said ?? []), ...(end === undefined ? [] : [end])];
  const room = tokenBudgets(reading, config, { question: asked.length, answer: said === null ? null : ended.length });
  const question = cutQuestion(asked, tokenizer, room.question, reading);
  const unread = asked.length - question.length + Math.max(0, (said?.length ?? 0) - room.answer);
  return encoded([...question, ...ended.slice(0, room.answer)], { start: question.length }, unread);
}

/**
 * Returns the same token ids as transformers' apply_chat_template, and the position of each response: `said` is its end without the
 * end-of-turn token, and `end` is its end with it. The search stops after the first response that reaches `most` tokens.
 */
function throughTemplate({ messages, block }: PreparedTurns, tokenizer: TextTokenizer, most: number) {
  const { replaces } = tokenizer.chat().reasoning;
  const { text, answers } = tokenizer.conversation(messages, block === null ? undefined : { text: block, replaces });
  const ids = plainIds(text, tokenizer);
  // A token that spans the character position belongs to the text after it.
  const tokenAt = (place: number, next = ''): number =>
    commonPrefixLength(plainIds(text.slice(0, place) + next, tokenizer), ids);
  const turns: { readonly start: number; readonly said: number; readonly end: number }[] = [];
  for (const [from, to] of answers) {
    // A space before the response is not part of the prompt if it joins a letter, even where this response begins with a digit.
    const start = Math.min(tokenAt(from), text[from - 1] === ' ' ? tokenAt(from, placeholder) : Infinity);
    const said = tokenAt(to);
    const toEnd = ids.slice(said, said + endWithin).indexOf(tokenizer.chat().endId ?? -1);
    turns.push({ start, said: said + Math.max(0, toEnd), end: said + toEnd + 1 });
    if (said >= most) break;
  }
  return { ids, turns };
}

/** Adds the default system prompt and the response to the turns, and encodes them with `encode`. */
function encodeTurns(
  turns: readonly Message[],
  answer: string | null,
  [tokenizer, , reading]: [TextTokenizer, Model, Reading],
  encode: (prepared: PreparedTurns) => FreshText,
): FreshText {
  const { system } = reading;
  const hasOwnSystem = turns[0]?.role === 'system';
  const opening = system === undefined || hasOwnSystem ? [] : [{ role: 'system', content: system } as const];
  const all = [...opening, ...turns, responseIn(answer ?? placeholder)];
  const { leftOut, ...prepared } = withReasoning(all, tokenizer.chat().reasoning, reading);
  return {
    ...encode(prepared),
    ...(leftOut > 0 && { reasoningLeftOut: leftOut }),
    ...(hasOwnSystem && { hasOwnSystem }),
  };
}

/** Encodes one question and its response. If no system prompt is set, the default one of a ChatML template is omitted too. */
export function encodeAnswer({ first, answer }: Written, ...given: [TextTokenizer, Model, Reading]): FreshText {
  const [tokenizer, , reading] = given;
  if (answer === null && isConversation(first)) return encodeConversation({ first, answer }, ...given);
  return encodeTurns([{ role: 'user', content: first }], answer, given, (prepared) => {
    if (reading.system === undefined) {
      const { messages, block } = prepared;
      const chat = tokenizer.chat();
      const { before, between, lead } = block === null ? chat : chat.reasoning.format;
      const said = answer === null ? null : plainIds(`${block ?? lead}${messages.at(-1)?.content}`, tokenizer);
      return exchange(plainIds(`${before}${first}${between}`, tokenizer), said, ...given);
    }
    const { ids, turns } = throughTemplate(prepared, tokenizer, 0);
    const { start, said } = expectDefined(turns[0], 'answer');
    return exchange(ids.slice(0, start), answer === null ? null : ids.slice(start, said), ...given);
  });
}

/**
 * Encodes a conversation with the model's chat template. The model is trained on each response and its end-of-turn token. A conversation
 * that is too long loses its last exchanges, so that no response is learned without its context.
 * @throws Failure model-unsupported if the template rejects the conversation.
 */
export function encodeConversation(
  { first, answer, row }: Written,
  ...given: [TextTokenizer, Model, Reading]
): FreshText {
  const asked = messagesIn(first).map((turn) => (answer === null ? { ...turn, isContext: true as const } : turn));
  return encodeTurns(asked, answer, given, (prepared) =>
    inRow(answer === null ? undefined : row, () => fitted(prepared, answer, ...given)),
  );
}

function fitted(prepared: PreparedTurns, answer: string | null, ...given: [TextTokenizer, Model, Reading]): FreshText {
  const [tokenizer, , reading] = given;
  const { ids, turns } = throughTemplate(prepared, tokenizer, reading.maxTokens);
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
    throw new Failure(
      error.code,
      translatable(`Row ${row + 1}: ${error.message}`, 'inRow', {
        row: row + 1,
        problem: error.sentence ?? error.message,
      }),
    );
  }
}

/**
 * Encodes plain text, training on every token and on the end-of-text token. A long text is split into windows of about equal length instead
 * of being truncated.
 */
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
