// Conversations through templates of our own making, each with the traits of a published family.

import { describe, expect, it } from 'vitest';
import { conversationText, type Message } from '../../../src-enclave/data/rows/conversation.ts';
import { nextToken } from '../../../src-enclave/ml/model/objectives/next-token.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import type { Reading } from '../../../src-enclave/common/options/reading.ts';
import { encodeAnswer, encodeConversation, encodePlainText } from '../../../src-enclave/ml/tasks/generation/encode.ts';
import { promptNotes } from '../../../src-enclave/ml/tasks/generation/prompt-notes.ts';
import type { FreshText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { chatTemplates as templates } from '../../support/chat-templates.ts';
import { goldenJson } from '../../support/golden.ts';

const json = goldenJson('tokenizers', 'tiny_qwen_style.tokenizer.json');
const [open, end, eos] = ['<|im_start|>', '<|im_end|>', '<|endoftext|>'];
const tokenizerOf = (template: string | null) =>
  tokenizerFromJson(json, 'tiny', 1280, { template, bosToken: '', eosToken: eos });
const plain = tokenizerOf(null);
const model = { maxPositions: 256, eosTokenIds: [plain.tokenId(eos) ?? 0] };
const whole: Reading = { maxTokens: 200, whole: true };

const turns: readonly Message[] = [
  { role: 'user', content: 'Which?' },
  { role: 'assistant', content: 'This one. ' },
  { role: 'user', content: 'Which?' },
];
const withSystem: readonly Message[] = [{ role: 'system', content: 'Be short.' }, ...turns];

const decode = (ids: readonly number[]): string => plain.decode(ids, { keepSpecial: true });
/** All that is read, and the labels of the loss. */
function shown(text: FreshText): readonly [string, string] {
  const { labels } = nextToken.collate([text], { batch: 1, tokens: 256, classes: 0 }).inputs;
  return [decode(text.ids), decode([...(labels ?? [])].slice(0, nextToken.count(text)))];
}
const encode = (
  template: string | null,
  messages: readonly Message[],
  reading = whole,
  answer: string | null = 'That.',
) => encodeConversation({ first: conversationText(messages), answer, row: 4 }, tokenizerOf(template), model, reading);

describe('a conversation', () => {
  it.each([
    [
      'ownSystem',
      `${open}system Hello.${end}${open}user:Which?${end};${open}assistant:This one. ${end};${open}user:Which?${end};${open}assistant:That.${end};`,
      `This one. ${end}That.${end}`,
    ],
    [
      'trims',
      `${open}user: Which? ${end}${open}assistant: This one. ${end}${open}user: Which? ${end}${open}assistant: That. ${end}`,
      ` This one. ${end} That. ${end}`,
    ],
    [
      'thinks',
      `${open}Which?${end}${open}This one. ${end}${open}Which?${end}${open}<think></think>That.${end}`,
      `This one. ${end}That.${end}`,
    ],
    ['dropsSystem', `Which?${end}This one. ${end}Which?${end}That.${end}${eos}`, `This one. ${end}That.${end}`],
  ] as const)('is rendered by the template %s, with every response in the loss', (name, text, learned) => {
    expect(shown(encode(templates[name], turns))).toEqual([text, learned]);
  });

  it('keeps its own system prompt, and gets the chosen one where it has none', () => {
    const reading = { ...whole, system: 'Be kind.' };
    expect(shown(encode(templates.ownSystem, withSystem, reading))[0]).toMatch(
      /^<\|im_start\|>system:Be short\.<\|im_end\|>;<\|im_start\|>user/,
    );
    expect(shown(encode(null, turns, reading))[0]).toMatch(/^<\|im_start\|>system\nBe kind\./);
  });

  it('does not train on a response that is marked as context', () => {
    const messages = turns.map((turn): Message => (turn.role === 'assistant' ? { ...turn, isContext: true } : turn));
    expect(shown(encode(null, messages))[1]).toBe(`That.${end}`);
  });

  it('has the same prompt tokens at inference as in training', () => {
    const [trained, asked] = [encode(templates.thinks, turns), encode(templates.thinks, turns, whole, null)];
    expect(trained.target).toMatchObject({ start: asked.ids.length - 1 });
    expect(asked.ids.slice(0, -1)).toEqual(trained.ids.slice(0, asked.ids.length - 1));
  });

  it('drops its last exchange if it is too long, and counts the dropped tokens', () => {
    const { length } = encode(templates.thinks, turns).ids;
    const cut = encode(templates.thinks, turns, { ...whole, maxTokens: length - 1 });
    expect(shown(cut)).toEqual([`${open}Which?${end}${open}This one. ${end}`, `This one. ${end}`]);
    expect(cut.unread).toBe(length - cut.ids.length);
  });

  it('is refused with its row number and the template’s error, but without its text', () => {
    expect(() => encode(templates.alternates, withSystem)).toThrow(
      /^Row 5: The model's chat template rejects .*"Take turns, TURN/,
    );
    expect(() => encode(templates.dropsSystem, withSystem)).toThrow(/would omit a system message/);
  });
});

describe('reasoning', () => {
  const thinking: Reading = { ...whole, thinking: true };
  const question = turns.slice(0, 1);
  const [apart, inline] = ['⟦reasoning⟧\nHm.\n⟦assistant⟧\nThat.', '<think>\nHm.\n</think>\n\nThat.'];
  const asked = `${open}user\nWhich?${end}`;

  it.each(['emptyBlock', 'writesReasoning', 'removesReasoning'] as const)(
    'is in the loss with its tags in %s',
    (name) => {
      for (const answer of [apart, inline, 'Hm.</think>That.']) {
        const [text, learned] = shown(encode(templates[name], question, thinking, answer));
        expect([text.replace(`${end}\n`, end).trim(), learned]).toEqual([
          `${asked}${open}assistant\n${inline}${end}`,
          inline + end,
        ]);
        const single = encodeAnswer({ first: 'Which?', answer }, tokenizerOf(templates[name]), model, thinking);
        expect(shown(single)[1]).toBe(inline + end);
      }
      expect(shown(encode(templates[name], question, thinking))[1]).toBe(`<think>\n\n</think>\n\nThat.${end}`);
    },
  );

  it('is written in the template’s own tags', () => {
    expect(shown(encode(templates.otherTags, question, thinking, apart))[1]).toBe(`[THINK]Hm.[/THINK]That.${end}`);
  });

  it('is left out and counted if the prompt closes it', () => {
    const texts = [apart, inline].map((answer) => encode(templates.emptyBlock, question, whole, answer));
    for (const { ids } of texts) expect(ids).toEqual(encode(templates.emptyBlock, question).ids);
    expect(promptNotes(texts, whole)).toMatchObject([{ code: 'reasoning-left-out', args: { count: 2 } }]);
  });

  it('stays as written in the response of a model that has no reasoning blocks', () => {
    expect(shown(encode(null, question, whole, inline))[1]).toBe(inline + end);
  });

  it('treats an earlier response as context, because the template drops its reasoning', () => {
    const messages = withSystem.map((turn) => (turn.role === 'assistant' ? { ...turn, reasoning: 'Well.' } : turn));
    const text = encode(templates.writesReasoning, messages, thinking, apart);
    expect(shown(text)[1]).toBe(inline + end);
    expect(promptNotes([text], thinking).map(({ code }) => code)).toEqual([
      'reasoning-earlier-turns',
      'system-not-saved',
    ]);
  });
});

it('puts a question after its system prompt', () => {
  const text = encodeAnswer({ first: 'Which?', answer: 'That.' }, plain, model, { ...whole, system: 'Be kind.' });
  expect(shown(text)).toEqual([
    `${open}system\nBe kind.${end}\n${open}user\nWhich?${end}\n${open}assistant\nThat.${end}`,
    `That.${end}`,
  ]);
});

it('splits plain text into windows without truncating it', () => {
  const first = 'The wound healed well. '.repeat(20);
  const { ids, windows = [], unread } = encodePlainText({ first, answer: null }, plain, model, { maxTokens: 32 });
  expect([decode(ids), unread]).toEqual([`${first}${eos}`, undefined]);
  expect(windows.reduce((sum, length) => sum + length, 0)).toBe(ids.length);
  expect(Math.max(...windows)).toBeLessThanOrEqual(32);
});
