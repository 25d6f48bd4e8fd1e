// Renders a whole conversation with the model's chat template and locates each assistant response in the text. Templates do not report
// these positions, so we replace a response with a placeholder and see which part changes.

import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Message } from '../../../data/rows/conversation.ts';
import type { ChatSource } from './chat-format.ts';
import { renderChat, TemplateRefusal } from './chat-template.ts';

export type RenderedConversation = {
  readonly text: string;
  /** The [start, end) character range of each assistant turn that is trained on, in order. */
  readonly answers: Iterable<readonly [start: number, end: number]>;
};

/** The reasoning that begins the last response, and the number of characters before that response that it replaces. */
export type ReasoningBlock = { readonly text: string; readonly replaces: number };

const CHAT_ML = String.raw`{% for message in messages %}{{ '<|im_start|>' + message.role + '\n' + message.content + '<|im_end|>\n' }}{% endfor %}{% if add_generation_prompt %}{{ '<|im_start|>assistant\n' }}{% endif %}`;

const PLAIN = String.raw`{% for message in messages %}{% if message.role == 'system' %}{{ message.content + '\n\n' }}{% elif message.role == 'user' %}{{ 'Question: ' + message.content + '\n' }}{% else %}{{ 'Answer: ' + message.content + eos_token + '\n' }}{% endif %}{% endfor %}{% if add_generation_prompt %}{{ 'Answer:' }}{% endif %}`;

/**
 * Returns the model's own template. If it has none, returns ChatML if the tokenizer has its tokens, and otherwise a plain-text template.
 */
export function templateOf({ template }: ChatSource, hasToken: (token: string) => boolean): string {
  return template ?? (hasToken('<|im_start|>') && hasToken('<|im_end|>') ? CHAT_ML : PLAIN);
}

const placeholderOf = (turn: number): string => `TURN7f3a${turn}END`;

/**
 * Renders a conversation and locates the responses.
 * @throws Failure model-unsupported if the template is unusable, rejects these turns or omits one. The message never contains their text.
 */
export function renderConversation(
  source: ChatSource & { readonly template: string },
  messages: readonly Message[],
  block?: ReasoningBlock,
): RenderedConversation {
  const render = (isMarked: (turn: number) => boolean): string =>
    renderChat(source.template, {
      messages: messages.map(({ role, content }, turn) => ({
        role,
        content: isMarked(turn) ? placeholderOf(turn) : content,
      })),
      add_generation_prompt: false,
      bos_token: source.bosToken,
      eos_token: source.eosToken,
    });
  // Render with placeholders first, because a template's error message may quote its input.
  const marked = orRefused(() => render(() => true), true);
  const lost = messages.find((_, turn) => !marked.includes(placeholderOf(turn)));
  if (lost !== undefined) throw refused(`the template would omit a ${lost.role} message`);
  const text = orRefused(() => render(() => false), false);
  const rangeOf = (turn: number): readonly [number, number] => {
    const [before = '', after = ''] = orRefused(() => render((other) => other === turn), false).split(
      placeholderOf(turn),
    );
    const start = commonPrefixLength(before, text);
    let end = text.length;
    while (end > start && text[end - 1] === after[after.length - 1 - (text.length - end)]) end--;
    return [start, end];
  };
  // The block is inserted after rendering, because many templates remove the reasoning from a response.
  const [start, end] = block === undefined ? [0, 0] : rangeOf(messages.length - 1);
  const opened = text.slice(0, start - (block?.replaces ?? 0));
  const added = opened + (block?.text ?? '');
  function* answers(): Generator<readonly [number, number], void, void> {
    for (const [turn, { role, isContext }] of messages.entries()) {
      if (role !== 'assistant' || isContext) continue;
      yield block !== undefined && turn === messages.length - 1
        ? [opened.length, added.length + end - start]
        : rangeOf(turn);
    }
  }
  return { text: added + text.slice(start), answers: answers() };
}

/** Returns the length of the common prefix of two lists or strings. */
export function commonPrefixLength<T>(one: ArrayLike<T>, other: ArrayLike<T>): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}

function orRefused(render: () => string, isMarked: boolean): string {
  try {
    return render();
  } catch (error) {
    if (!isMarked) throw refused('the template cannot render the text of a message');
    throw error instanceof TemplateRefusal ? refused(`"${error.reason}"`) : error;
  }
}

function refused(reason: string): Failure {
  return failureFor('model-unsupported', 'templateRejects', { reason });
}
