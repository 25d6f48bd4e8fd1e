// What a template puts around a question and its answer, from the template alone.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';

import { chatFormat, noChatSource } from '../../../../src-enclave/ml/model/tokenizer/chat-format.ts';
import { readChatSource } from '../../../../src-enclave/ml/model/tokenizer/chat-source.ts';
import { renderChat } from '../../../../src-enclave/ml/model/tokenizer/chat-template.ts';
import { withFixedTemplate } from '../../../../src-enclave/ml/model/tokenizer/fixed-template.ts';
import { goldenJson } from '../../../support/golden.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const { templates } = z
  .object({ templates: z.record(z.string(), z.string()) })
  .parse(goldenJson('tokenizers', 'chat.json'));
const source = (template: string) => ({ template, bosToken: '<s>', eosToken: '</s>' });
const never = (): boolean => false;

describe('chatFormat', () => {
  it('is two turns for SmolLM2, without its template’s default system prompt', () => {
    const format = {
      before: '<|im_start|>user\n',
      between: '<|im_end|>\n<|im_start|>assistant\n',
      lead: '',
      after: '<|im_end|>\n',
    };
    expect(chatFormat(source(templates['smollm2'] ?? ''), never)).toEqual(format);
    expect(chatFormat(noChatSource, () => true)).toEqual(format);
  });

  it('treats white space before a response as part of the response', () => {
    expect(chatFormat(source(templates['inst_alternate'] ?? ''), never)).toEqual({
      before: '<s>[INST] ',
      between: ' [/INST]',
      lead: ' ',
      after: ' </s>',
    });
  });

  it('uses a plain “Question:” and “Answer:” prompt for a model without a template', () => {
    expect(chatFormat(noChatSource, never)).toMatchObject({ before: 'Question: ', between: '\nAnswer:' });
  });

  it.each([
    ['is no Jinja', '{% for %}'],
    ['leaves the answer out', '{{ messages[0].content }}'],
    ['counts to a million', '{% for i in range(1000000) %}x{% endfor %}'],
  ])('refuses a template that %s', (_, template) => {
    expect(() => chatFormat(source(template), never)).toThrow(expect.objectContaining({ code: 'model-unsupported' }));
  });

  it('leaves strftime_now undefined for a template that checks for it', () => {
    const template = "{% if strftime_now is defined %}{{ strftime_now('%Y') }}{% else %}no clock{% endif %}";
    expect(renderChat(template, { messages: [], add_generation_prompt: false })).toBe('no clock');
    expect(withFixedTemplate(source(template), false).template).toBe(template);
  });
});

describe('readChatSource', () => {
  it('prefers chat_template.jinja, then the default of several templates', () => {
    const folder = temporaryFolder();
    expect(readChatSource(folder)).toEqual(noChatSource);
    const config = {
      bos_token: { content: '<s>', lstrip: false },
      eos_token: '</s>',
      chat_template: [
        { name: 'tool_use', template: 'tools' },
        { name: 'default', template: 'plain' },
      ],
    };
    writeFileSync(join(folder, 'tokenizer_config.json'), JSON.stringify(config));
    expect(readChatSource(folder)).toEqual({ template: 'plain', bosToken: '<s>', eosToken: '</s>' });
    writeFileSync(join(folder, 'chat_template.jinja'), 'newer');
    expect(readChatSource(folder).template).toBe('newer');
    writeFileSync(join(folder, 'tokenizer_config.json'), '{');
    expect(() => readChatSource(folder)).toThrow(expect.objectContaining({ code: 'tokenizer-invalid' }));
  });
});
