// Conversations as jinja2 and transformers write them down, and the ids of the result.

import { describe, expect, it } from 'vitest';
import { z } from 'zod';

import { Failure } from '../../src-enclave/common/base/failure.ts';
import { renderChat } from '../../src-enclave/ml/model/tokenizer/chat-template.ts';
import { tokenizerFromJson } from '../../src-enclave/ml/model/tokenizer/load.ts';
import { goldenJson } from '../support/golden.ts';

const golden = z
  .object({
    tokenizer_for_ids: z.string(),
    templates: z.record(z.string(), z.string()),
    cases: z.array(
      z.object({
        template: z.string(),
        messages: z.array(z.object({ role: z.string(), content: z.string() })),
        add_generation_prompt: z.boolean(),
        bos_token: z.string(),
        eos_token: z.string(),
        tools: z.json().optional(),
        rendered: z.string().nullable(),
        ids: z.array(z.int()).optional(),
      }),
    ),
  })
  .parse(goldenJson('tokenizers', 'chat.json'));

const tokenizer = tokenizerFromJson(goldenJson('tokenizers', golden.tokenizer_for_ids), 'tokenizer.json', 1 << 20);
const cases = golden.cases.map((item, index) => ({ ...item, index }));

describe('chat templates', () => {
  it.each(cases.filter(({ rendered }) => rendered !== null))('$index: $template', (item) => {
    const { template, rendered, ids, index: _, ...variables } = item;
    const text = renderChat(golden.templates[template] ?? '', variables);
    expect(text).toBe(rendered);
    expect(tokenizer.encode(text, { addSpecialTokens: false }).ids).toEqual(ids);
  });

  it.each(cases.filter(({ rendered }) => rendered === null))('$index: $template refuses the conversation', (item) => {
    expect(() => renderChat(golden.templates[item.template] ?? '', item)).toThrow(Failure);
  });
});
