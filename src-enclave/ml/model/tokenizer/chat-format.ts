// Derives the text that a model's chat template puts around one question and its response, by rendering a conversation of two placeholders
// once. Real questions are then inserted as plain text and never pass through the template.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { renderChat } from './chat-template.ts';

export type ChatFormat = {
  readonly before: string;
  readonly between: string;
  /** White space that the template puts before a response and that belongs to the response's first token. */
  readonly lead: string;
  readonly after: string;
};

export type ChatSource = {
  readonly template: string | null;
  readonly bosToken: string;
  readonly eosToken: string;
};

export const noChatSource: ChatSource = { template: null, bosToken: '', eosToken: '' };

/** The format for a model that has neither a chat template nor ChatML tokens. */
const PLAIN: ChatFormat = { before: 'Question: ', between: '\nAnswer:', lead: ' ', after: '' };

const CHAT_ML: ChatFormat = {
  before: '<|im_start|>user\n',
  between: '<|im_end|>\n<|im_start|>assistant\n',
  lead: '',
  after: '<|im_end|>\n',
};

// ChatML templates insert a default system turn ("You are …, trained by …") if the conversation has none. We remove it, because it would
// add 20 to 30 tokens to every text.
const DEFAULT_SYSTEM_TURN = /^<\|im_start\|>system\n[^]*?<\|im_end\|>\n(?=<\|im_start\|>user)/;

const QUESTION = 'QUESTION7f3a';
const ANSWER = 'ANSWER7f3a';

/**
 * @param hasToken Returns whether the tokenizer has the given token.
 * @throws Failure model-unsupported if the template cannot render a question and a response.
 */
export function chatFormat(source: ChatSource, hasToken: (token: string) => boolean): ChatFormat {
  const { template, bosToken, eosToken } = source;
  if (template === null) return hasToken('<|im_start|>') && hasToken('<|im_end|>') ? CHAT_ML : PLAIN;
  const question = { role: 'user', content: QUESTION };
  const render = (messages: readonly { role: string; content: string }[], add_generation_prompt: boolean): string =>
    renderChat(template, { messages, add_generation_prompt, bos_token: bosToken, eos_token: eosToken });
  const whole = render([question, { role: 'assistant', content: ANSWER }], false);
  const [before, rest] = parted(whole, QUESTION);
  const [between, after] = parted(rest, ANSWER);
  const invited = render([question], true).split(QUESTION).at(-1) ?? '';
  const isInvited = between.startsWith(invited) && between.slice(invited.length).trim() === '';
  return {
    before: before.replace(DEFAULT_SYSTEM_TURN, ''),
    between: isInvited ? invited : between,
    lead: isInvited ? between.slice(invited.length) : '',
    after,
  };
}

function parted(text: string, mark: string): readonly [string, string] {
  const parts = text.split(mark);
  if (parts.length !== 2) throw failureFor('model-unsupported', 'templateUnsupported');
  return [expectDefined(parts[0], 'before'), expectDefined(parts[1], 'after')];
}
