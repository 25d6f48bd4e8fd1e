// Derives how a model writes its reasoning before a response. Templates such as Qwen3's put an empty reasoning block before a response that
// has none. That block is part of the prompt, unless the model is trained to reason and so must write the block itself.

import type { ChatFormat, ChatSource } from './chat-format.ts';
import { commonPrefixLength } from './chat-conversation.ts';
import { renderChat } from './chat-template.ts';

export type ReasoningFormat = {
  /** True if the model's chat template provides for reasoning. Other models can learn it in a `<think>` block. */
  readonly isNative: boolean;
  /** The number of characters at the end of the usual prompt that the reasoning block replaces. */
  readonly replaces: number;
  /** The chat format of a model that is trained to reason, whose prompt ends before the reasoning block. */
  readonly format: ChatFormat;
  readonly opening: string;
  readonly closing: string;
};

const [QUESTION, REASONING, ANSWER] = ['QUESTION7f3a', 'REASONING7f3a', 'ANSWER7f3a'];
/** The names under which templates look for a message's reasoning. */
const members = ['reasoning_content', 'thinking', 'reasoning'];
const aroundReasoning = new RegExp(`${QUESTION}([^]*)${REASONING}([^]*)${ANSWER}`);

export function reasoningFormat({ template, bosToken, eosToken }: ChatSource, format: ChatFormat): ReasoningFormat {
  const usual = format.between + format.lead;
  const written = members
    .filter((name) => template?.includes(name))
    .map((name) => {
      const messages = [
        { role: 'user', content: QUESTION },
        { role: 'assistant', content: ANSWER, [name]: REASONING },
      ];
      const variables = { messages, add_generation_prompt: false, bos_token: bosToken, eos_token: eosToken };
      return aroundReasoning.exec(renderChat(template ?? '', variables));
    })
    .find((found) => found !== null);
  const [, before = `${usual.replace(/<think>\s*<\/think>\s*$/, '')}<think>\n`, closing = '\n</think>\n\n'] =
    written ?? [];
  const tag = before.lastIndexOf('<think>');
  const kept = Math.min(format.between.length, commonPrefixLength(usual, before), tag === -1 ? Infinity : tag);
  return {
    isNative: written !== undefined || /<\/?think>/.test(template ?? ''),
    replaces: usual.length - kept,
    format: { ...format, between: usual.slice(0, kept), lead: '' },
    opening: before.slice(kept),
    closing,
  };
}
