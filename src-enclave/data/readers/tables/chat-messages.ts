// Converts the common formats of instruction data to one set of columns: `messages` (OpenAI, TRL), `conversations` (ShareGPT), `prompt` and
// `completion` as lists of messages (TRL, "Dataset formats"), and `instruction`, `input` and `output` (Alpaca) with LLaMA-Factory's
// `system` and `history`. A single exchange may also have other usual names for these columns.

import { isDeepStrictEqual } from 'node:util';
import { conversationText, holdsRoleLine, responseText, type Message, type Role } from '../../rows/conversation.ts';
import { isMarkColumn, isTurnLearned } from './chat-marks.ts';
import { isObject, jsonText, listOf, member, parseJson, textAt } from './json-value.ts';
import { maximumMessages } from '../limits.ts';
import { selectedColumns, type ReadContext } from '../read-context.ts';
import type { ReadOptions } from '../source-types.ts';

const roles: ReadonlyMap<string, Role> = new Map([
  ['system', 'system'],
  ['developer', 'system'],
  ['user', 'user'],
  ['human', 'user'],
  ['assistant', 'assistant'],
  ['gpt', 'assistant'],
  ['model', 'assistant'],
]);
const toolRoles = new Set(['tool', 'function', 'function_call', 'observation', 'ipython']);
/** The names for reasoning, as a member of a message (DeepSeek, Qwen, vLLM, Ollama) or as the type of a content part. */
const reasoningNames = ['reasoning_content', 'reasoning', 'thinking'];

/** The names of the row members that can hold lists of messages. */
export const listsOfMessages = ['messages', 'conversations', 'conversation', 'prompt', 'completion'];
const madeColumns = new Set([...listsOfMessages, 'system']);
/** The columns of a single exchange. Alpaca has the first names, and databricks-dolly-15k has `context` and `response`. */
const exchangeColumns = {
  question: ['instruction', 'prompt', 'question'],
  context: ['input', 'context'],
  response: ['output', 'response', 'completion', 'answer'],
};
const sources = new Set([...madeColumns, ...Object.values(exchangeColumns).flat(), 'history']);

/** True if a column of this name holds turns in a row that has a conversation. */
export const holdsTurns = (column: string): boolean => sources.has(column);

/** True if a column of the file is needed to derive one of the wanted chat columns, or to tell whether it is trained on. */
export const isSourceOfChat = (column: string, wanted: readonly string[]): boolean =>
  (sources.has(column) && wanted.some((name) => madeColumns.has(name))) || isMarkColumn(column, wanted);

export const mayHoldChat = (fields: ReadonlyMap<string, string>): boolean =>
  [...exchangeColumns.question, ...listsOfMessages].some((name) => fields.has(name));

type Chat = {
  /**
   * The derived columns. `conversation` holds all turns before the last assistant response (see ../conversation.ts), and `completion` holds
   * that response. Rows with lists of messages also get `messages` (roles and contents as JSON), `system`, and `prompt` (the turns
   * flattened into one text).
   */
  readonly fields: ReadonlyMap<string, string>;
  /** The row members that were read as messages. */
  readonly from: readonly string[];
  /** True if the conversation has more than one message before the response, so that `prompt` does not represent it fully. */
  readonly isFlattened: boolean;
  /** The number of responses that are marked as not to be trained on. */
  readonly excluded: number;
};

/**
 * Returns the conversation in a row, or null if it has none. A malformed conversation gives an error message instead, but only if the row
 * has `messages` or a chat column was requested; otherwise the row's other columns can still be read.
 */
export function chatOf(row: object, { options, log }: Pick<ReadContext, 'options' | 'log'>): Chat | string | null {
  const asked = selectedColumns(options);
  const chat = read(row, options);
  if (
    options.readerVersion === 1 &&
    asked.includes('conversation') &&
    !isDeepStrictEqual(chat, read(row, { ...options, readerVersion: undefined }))
  )
    log.note('earlier-reading');
  if (typeof chat === 'string')
    return typeof member(row, 'messages') === 'object' || asked.some((name) => madeColumns.has(name)) ? chat : null;
  if (chat?.isFlattened && asked.includes('prompt'))
    log.note('conversations-flattened', 1, 'To train on whole conversations, use --task chat.');
  if (chat !== null && chat.excluded > 0 && options.response !== undefined)
    log.note('responses-excluded', chat.excluded);
  return chat;
}

/** Adds the derived columns to a row. Existing columns are kept, except for `conversation` and those that were read as messages. */
export function addChat(fields: Map<string, string>, chat: Chat): Map<string, string> {
  for (const [name, text] of chat.fields)
    if (name === 'conversation' || chat.from.includes(name) || !fields.has(name)) fields.set(name, text);
  return fields;
}

function read(row: object, options: ReadOptions): Chat | string | null {
  const { isToAnswer = false, response } = options;
  const from = listsIn(row);
  const entries =
    from.length > 0
      ? from.flatMap((name) => entriesOf(row, name))
      : options.readerVersion === 1
        ? exchangeEntries(alpacaColumns(row), false)
        : exchangeEntries(row, selectedColumns(options).includes('conversation'));
  if (entries === null) return null;
  if (from.length === 1 && (entries.length === 0 || !Array.isArray(listAt(row, from[0] ?? ''))))
    return 'the messages must be a non-empty list.';
  if (entries.length > maximumMessages)
    return `the conversation has more than ${maximumMessages} messages. Shorten or split it.`;
  const messages: Message[] = [];
  for (const entry of entries) {
    const message = messageOf(entry, options);
    if (typeof message === 'string') return message;
    messages.push(message);
  }
  const ofRow = textAt(row, 'system');
  if (ofRow !== '' && messages[0]?.role !== 'system') messages.unshift({ role: 'system', content: ofRow });
  if (messages.some(({ content, reasoning = '' }) => holdsRoleLine(content) || holdsRoleLine(reasoning)))
    return 'a message contains a line such as ⟦user⟧, which Cloister reserves for separating turns. Change that line.';
  const isOpen = isToAnswer && messages.at(-1)?.role === 'user';
  const last = isOpen ? -1 : messages.findLastIndex(({ role, isContext }) => role === 'assistant' && !isContext);
  const asked = last === -1 ? messages : messages.slice(0, last);
  const turns = asked.filter(({ role }) => role !== 'system');
  const answer = messages[last] ?? { role: 'assistant', content: '' };
  const fields = new Map([
    ['conversation', conversationText(asked)],
    ['completion', response === undefined ? answer.content : responseText(answer)],
  ]);
  const excluded = messages.filter(({ isContext }) => isContext).length;
  if (from.length === 0) return { fields, from, isFlattened: false, excluded };
  const systems = messages.filter(({ role }) => role === 'system');
  fields
    .set('messages', JSON.stringify(messages.map(({ role, content }) => ({ role, content }))))
    .set('system', systems.map(({ content }) => content).join('\n'))
    .set('prompt', turns.map(({ role, content }) => (turns.length === 1 ? content : `${role}: ${content}`)).join('\n'));
  return { fields, from, isFlattened: asked.length > 1, excluded };
}

/** Returns a row member, parsing it first if it is a table cell that holds a list of messages as JSON. */
function listAt(row: object, name: string): unknown {
  const value = member(row, name);
  if (typeof value !== 'string' || !/^\s*\[\s*\{/.test(value)) return value;
  const parsed = parseJson(value);
  return parsed.kind === 'value' && areMessages(parsed.value) ? parsed.value : value;
}

const areMessages = (value: unknown): boolean =>
  Array.isArray(value) && (member(value[0], 'role') ?? member(value[0], 'from')) !== undefined;

function listsIn(row: object): readonly string[] {
  const messages = listAt(row, 'messages');
  if (typeof messages === 'object' && messages !== null) return ['messages'];
  const whole = ['conversations', 'conversation'].find((name) => areMessages(listAt(row, name)));
  if (whole !== undefined) return [whole];
  return areMessages(listAt(row, 'prompt')) ? ['prompt', 'completion'] : [];
}

function entriesOf(row: object, name: string): readonly unknown[] {
  const value = listAt(row, name);
  return typeof value === 'string' ? [{ role: 'assistant', content: value }] : listOf(value);
}

/** Returns the part of a row that version 1 of the reader took for an exchange. */
function alpacaColumns(row: object): object {
  const output = member(row, 'output');
  if (isObject(output)) return {};
  const input = member(row, 'input') === undefined ? undefined : textAt(row, 'input');
  return { instruction: member(row, 'instruction'), input, output, history: member(row, 'history') };
}

/** @param isAsked True if the column `conversation` was requested. Otherwise only Alpaca's and Dolly's names show that a row is an exchange. */
function exchangeEntries(row: object, isAsked: boolean): readonly unknown[] | null {
  const has = (name: string): boolean => member(row, name) !== undefined;
  const isAlpaca = has('instruction') && (has('output') || has('input'));
  const isDolly = has('instruction') && has('context');
  if (!isAlpaca && (has('conversation') || !(isDolly || isAsked))) return null;
  const valuesOf = (names: readonly string[]): unknown[] =>
    names.map((name) => member(row, name)).filter((value) => value != null);
  // Beside Alpaca's columns, `prompt` usually repeats them in a template.
  const questions = valuesOf(isAlpaca ? ['instruction'] : exchangeColumns.question);
  const [output = ''] = valuesOf(exchangeColumns.response);
  if (typeof questions[0] !== 'string' || !(typeof output === 'string' || isObject(output))) return null;
  const asked = [...questions, ...valuesOf(exchangeColumns.context)]
    .map((part) => (typeof part === 'string' ? part : jsonText(part)))
    .filter((part) => part.trim() !== '')
    .join('\n\n');
  const history = member(row, 'history');
  return [...(Array.isArray(history) ? listOf(history) : []), [asked, output]].flatMap((exchange) =>
    listOf(exchange).map((content, turn) => ({ role: turn % 2 === 0 ? 'user' : 'assistant', content })),
  );
}

function messageOf(entry: unknown, { readerVersion }: ReadOptions): Message | string {
  const speaker = (textAt(entry, 'role') || textAt(entry, 'from')).toLowerCase();
  const calls = [member(entry, 'tool_calls'), member(entry, 'function_call')].flatMap(listOf);
  if (toolRoles.has(speaker) || calls.length > 0)
    return 'the conversation contains a tool call or a tool result, which Cloister cannot train on. Remove such conversations.';
  const role = roles.get(speaker);
  if (role === undefined) return 'the role of a message is not system, user (human) or assistant (gpt).';
  const stored = member(entry, 'content') ?? member(entry, 'value');
  const given = role === 'assistant' && isObject(stored) && readerVersion !== 1 ? responseObject(stored) : stored;
  const isReasoning = (part: unknown): boolean => role === 'assistant' && reasoningNames.includes(textAt(part, 'type'));
  const content = contentOf(Array.isArray(given) ? listOf(given).filter((part) => !isReasoning(part)) : given);
  if (content === null) return 'a message has content that is not text. Images and audio are not supported.';
  if (role !== 'assistant') return { role, content };
  const isLearned = isTurnLearned(entry);
  if (typeof isLearned === 'string') return isLearned;
  const pieces = [
    ...reasoningNames.map((name) => member(entry, name) ?? ''),
    ...listOf(given)
      .filter(isReasoning)
      .map((part) => member(part, textAt(part, 'type')) ?? member(part, 'text')),
  ].map(contentOf);
  if (pieces.includes(null)) return 'the reasoning of a response is not text.';
  // Some servers write the same reasoning under two names.
  const reasoning = [...new Set(pieces.map((piece) => piece?.trim()))].filter(Boolean).join('\n');
  return { role, content, ...(!isLearned && { isContext: true }), ...(reasoning !== '' && { reasoning }) };
}

/** Returns an object as JSON text, unless it is a single content part of OpenAI's format, or a message of a ChatGPT export. */
function responseObject(content: object): unknown {
  const isPart = /^(?:input_|output_)?(?:text|image|audio|video|file)(?:_url)?$/.test(textAt(content, 'type'));
  return isPart || member(content, 'content_type') !== undefined ? [content] : jsonText(content);
}

// Accepts a string or a list of text parts. Returns null for any other content.
function contentOf(content: unknown): string | null {
  if (typeof content === 'string') return content;
  if (!Array.isArray(content)) return null;
  const parts = listOf(content).map((part) =>
    isObject(part) && member(part, 'type') === 'text' && typeof member(part, 'text') === 'string'
      ? textAt(part, 'text')
      : null,
  );
  return parts.includes(null) ? null : parts.join('\n');
}
