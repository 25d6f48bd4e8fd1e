// The chat templates that the tests use. Each has the traits of a published family.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { goldenJson } from './golden.ts';

export const chatFixture = (name: string): string => join(import.meta.dirname, '../fixtures/chats', name);

const [open, end] = ['<|im_start|>', '<|im_end|>'];
const each = (turn: string): string => `{% for m in messages %}${turn}{% endfor %}`;
const chatMl = (response: string, invitation = ''): string =>
  each(
    `${open}{{ m.role + '\\n' }}{% if m.role == 'assistant' %}${response}{% else %}{{ m.content }}{% endif %}${end}`,
  ) + `{% if add_generation_prompt %}{{ '${open}assistant\\n${invitation}' }}{% endif %}`;

export const chatTemplates = {
  ...z.object({ templates: z.record(z.string(), z.string()) }).parse(goldenJson('tokenizers', 'chat.json')).templates,
  ownSystem: `{% if messages[0].role != 'system' %}${open}system Hello.${end}{% endif %}${each(`${open}{{ m.role }}:{{ m.content }}${end};`)}`,
  trims: each(`${open}{{ m.role }}: {{ m.content | trim }} ${end}`),
  alternates: each(
    `{% if (m.role == 'user') != (loop.index0 % 2 == 0) %}{{ raise_exception('Take turns, ' + m.content) }}{% endif %}{{ m.content }}${end}`,
  ),
  thinks: each(`${open}{% if loop.last %}<think></think>{% endif %}{{ m.content }}${end}`),
  dropsSystem: `${each(`{% if m.role != 'system' %}{{ m.content }}${end}{% endif %}`)}{{ eos_token }}`,
  headed:
    "{{ bos_token }}{% for message in messages %}{{ '[' + message['role'] + ']\\n' + message['content'] + eos_token }}{% endfor %}" +
    "{% if add_generation_prompt %}{{ '[assistant]\\n' }}{% endif %}",
  /** Like Qwen3, it writes an empty block before a last response that has no reasoning in its content. */
  emptyBlock: readFileSync(chatFixture('chat_template.jinja'), 'utf8'),
  /** Like Qwen3, it writes the `reasoning_content` of the last response. */
  writesReasoning: chatMl(
    "{% if loop.last %}{{ '<think>\\n' + (m.reasoning_content or '') + '\\n</think>\\n\\n' }}{% endif %}{{ m.content }}",
  ),
  /** Like DeepSeek-R1, it removes the reasoning from every response, and opens a block in its generation prompt. */
  removesReasoning: '{{ bos_token }}' + chatMl("{{ m.content.split('</think>')[-1] }}", '<think>\\n'),
  otherTags: chatMl('{% if m.thinking %}[THINK]{{ m.thinking }}[/THINK]{% endif %}{{ m.content }}'),
  /** Like Llama 3.1, it writes the date that a server gives it. */
  dated: `{% if not date_string is defined %}{% set date_string = '26 Jul 2024' %}{% endif %}{{ date_string }}${chatMl('{{ m.content }}')}`,
  /** Like Granite 3.3, it asks for today's date without testing for a clock. */
  needsDate: `{{ 'Ward round of ' + strftime_now('%B %d, %Y') }}${chatMl('{{ m.content }}')}`,
  /** Like SmolLM3, it also has a reasoning mode, which is on by default and changes the text before the question. */
  hasModes:
    `{% if enable_thinking is not defined %}{% set enable_thinking = true %}{% endif %}` +
    `{{ strftime_now("%d %b %y") }}, {{ 'slow' if enable_thinking else 'fast' }}:` +
    chatMl("{% if not enable_thinking %}{{ '<think></think>' }}{% endif %}{{ m.content }}"),
};
