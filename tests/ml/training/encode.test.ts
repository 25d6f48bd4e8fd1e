import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Example } from '../../../src-enclave/data/rows/task-data.ts';
import { parseModelConfig } from '../../../src-enclave/ml/model/parse-config.ts';
import { tokenizerFromJson } from '../../../src-enclave/ml/model/tokenizer/load.ts';
import type { TextTokenizer } from '../../../src-enclave/ml/model/tokenizer/text-tokenizer.ts';
import { goldenJson } from '../../support/golden.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';
import { classTarget, classOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { completionStart } from '../../../src-enclave/ml/model/objectives/next-token.ts';

function goldenTokenizer(name: string): TextTokenizer {
  const { vocab_size: vocabSize } = z
    .object({ vocab_size: z.int() })
    .parse(goldenJson('tokenizers', `${name}.cases.json`));
  const file = `${name}.tokenizer.json`;
  return tokenizerFromJson(goldenJson('tokenizers', file), file, vocabSize);
}

const wordPiece = goldenTokenizer('minilm');
const chat = goldenTokenizer('smollm2');
const bert = parseModelConfig(goldenJson('models', 'bert', 'config.json'), 'config.json');
const llama = parseModelConfig(goldenJson('models', 'llama_tied', 'config.json'), 'config.json');
const words = (count: number): string => Array.from({ length: count }, () => 'pain').join(' ');

function example(first: string, more: Partial<Example> = {}): Example {
  return { row: 0, first, second: null, label: 1, answer: null, ...more };
}

describe('encodeExamples for an encoder', () => {
  it('puts the special tokens around one text and keeps its label', () => {
    const { texts, truncated } = encodeExamples([example('chest pain')], wordPiece, bert, {
      task: 'classification',
      maxTokens: 16,
    });
    expect(wordPiece.decode(texts[0]?.ids ?? [], { keepSpecial: true })).toMatch(/^\[CLS\] chest pain \[SEP\]$/);
    expect(texts[0]).toMatchObject({ target: classTarget(1) });
    expect(texts[0]?.typeIds).toEqual(texts[0]?.ids.map(() => 0));
    expect(truncated).toBe(0);
  });

  it('counts the texts that were cut, and cuts them to the limit', () => {
    const examples = [example(words(3)), example(words(40)), example(words(14)), example(words(15))];
    const { texts, truncated } = encodeExamples(examples, wordPiece, bert, { task: 'classification', maxTokens: 16 });
    expect(texts.map(({ ids }) => ids.length)).toEqual([5, 16, 16, 16]);
    expect(truncated).toBe(2);
  });

  it('cuts the longer text of a pair first, and counts a pair once', () => {
    const examples = [
      example('cough', { second: words(40) }),
      example(words(40), { second: 'cough' }),
      example(words(40), { second: words(40) }),
      example('cough', { second: 'pain' }),
    ];
    const { texts, truncated } = encodeExamples(examples, wordPiece, bert, { task: 'pair', maxTokens: 13 });
    const lengths = texts.map(({ typeIds }) => [0, 1].map((type) => typeIds.filter((id) => id === type).length));
    // [CLS] first [SEP] has type 0, second [SEP] type 1.
    expect(lengths).toEqual([
      [3, 10],
      [11, 2],
      [7, 6],
      [3, 2],
    ]);
    expect(truncated).toBe(3);
  });

  it('cuts only the context, never its question', () => {
    const question = words(6);
    const options = { task: 'context', maxTokens: 16 } as const;
    const { texts, truncated } = encodeExamples([example(question, { second: words(40) })], wordPiece, bert, options);
    expect(texts[0]?.typeIds.filter((id) => id === 0)).toHaveLength(8);
    expect(texts[0]?.ids).toHaveLength(16);
    expect(truncated).toBe(1);
    expect(() => encodeExamples([example(words(30), { second: 'pain' })], wordPiece, bert, options)).toThrow(
      expect.objectContaining({ code: 'data-invalid' }),
    );
  });

  it('refuses to generate', () => {
    expect(() =>
      encodeExamples([example('a', { answer: 'b', label: null })], wordPiece, bert, {
        task: 'generation',
        maxTokens: 16,
      }),
    ).toThrow(expect.objectContaining({ code: 'model-unsupported' }));
  });
});

describe('encodeExamples for a decoder', () => {
  const generation = { task: 'generation', maxTokens: 48 } as const;
  const ask = (question: string, answer: string, maxTokens = 48) =>
    encodeExamples([example(question, { answer, label: null })], chat, llama, { ...generation, maxTokens });

  it('lays out the prompt, the answer and the end of the turn', () => {
    const { texts, truncated } = ask('What is asthma?', 'A disease of the airways.');
    const [text] = texts;
    expect(chat.decode(text?.ids ?? [], { keepSpecial: true })).toBe(
      `<|im_start|>user\nWhat is asthma?<|im_end|>\n<|im_start|>assistant\nA disease of the airways.<|im_end|>`,
    );
    expect(chat.decode(text?.ids.slice(completionStart(text)) ?? [], { keepSpecial: true })).toBe(
      'A disease of the airways.<|im_end|>',
    );
    expect(text?.target.kind).toBe('completion');
    expect(truncated).toBe(0);
  });

  it('truncates a long response to half of the tokens, and then omits the end marker', () => {
    const { texts, truncated } = ask('What is asthma?', words(60));
    const [text] = texts;
    expect((text?.ids.length ?? 0) - (text ? completionStart(text) : 0)).toBe(24);
    expect(text?.ids.at(-1)).not.toBe(chat.tokenId('<|im_end|>'));
    expect(truncated).toBe(1);
  });

  it('cuts the end of a long question and keeps the markers that end the turn', () => {
    const { texts, truncated } = ask(`First ${words(60)} last`, 'Yes.');
    const [text] = texts;
    const prompt = chat.decode(text?.ids.slice(0, completionStart(text)) ?? [], { keepSpecial: true });
    expect(text && completionStart(text)).toBe(24);
    expect(prompt).toMatch(/^<\|im_start\|>user\nFirst pain.*pain<\|im_end\|>\n<\|im_start\|>assistant\n$/s);
    expect(prompt).not.toContain('last');
    expect(chat.decode(text?.ids.slice(24) ?? [], { keepSpecial: true })).toBe('Yes.<|im_end|>');
    expect(truncated).toBe(1);
  });

  it.each([8, 16, 17, 48])('never exceeds %i tokens', (maxTokens) => {
    const { texts, truncated } = ask(words(60), words(60), maxTokens);
    expect(texts[0]?.ids.length).toBe(maxTokens);
    expect(truncated).toBe(1);
  });

  describe('without fixed shares for question and response', () => {
    const whole = (question: string, answer: string | null, maxTokens: number) => {
      const config = { ...llama, maxPositions: 2048 };
      const reading = { ...generation, maxTokens, whole: true } as const;
      const { texts, truncated } = encodeExamples([example(question, { answer })], chat, config, reading);
      const { ids = [], unread = 0 } = texts[0] ?? {};
      const [answerStart = 0] = texts.map(completionStart);
      return { question: answerStart, answer: ids.length - answerStart, unread, truncated };
    };
    const [long, short] = [whole(words(101), words(19), 2048), whole(words(11), words(109), 2048)];

    it('gives the question the tokens that the response does not need, and vice versa', () => {
      expect(long).toMatchObject({ question: 110, answer: 20, truncated: 0 });
      expect(whole(words(101), words(19), 130)).toEqual(long);
      expect(whole(words(11), words(109), 130)).toEqual(short);
    });

    it('truncates no more than necessary, and counts the dropped tokens', () => {
      expect(whole(words(101), words(19), 100)).toEqual({ question: 80, answer: 20, unread: 30, truncated: 1 });
      expect(whole(words(101), words(109), 100)).toEqual({ question: 50, answer: 50, unread: 119, truncated: 1 });
    });

    it('reserves positions for a response that is still to be generated', () => {
      expect(whole(words(101), null, 110)).toMatchObject({ question: 110, truncated: 0 });
      expect(whole(words(2000), null, 2048)).toMatchObject({ question: 2048 - 256, truncated: 1 });
    });
  });

  it('uses a plain prompt and the model’s end token if there is no chat format', () => {
    const plain = goldenTokenizer('tiny_llama3_style');
    const options = { ...generation, maxTokens: 200 };
    const { texts } = encodeExamples(
      [example('Why?', { answer: 'So.' })],
      plain,
      { ...llama, eosTokenIds: [7] },
      options,
    );
    expect(plain.decode(texts[0]?.ids.slice(0, -1) ?? [])).toBe('Question: Why?\nAnswer: So.');
    expect(texts[0]?.ids.at(-1)).toBe(7);
  });

  it('classifies one text, and a pair as one text', () => {
    const { texts, truncated } = encodeExamples(
      [example('chest pain', { label: 2 }), example('chest pain', { second: 'cough' }), example(words(40))],
      chat,
      llama,
      { task: 'pair', maxTokens: 10 },
    );
    const decoded = texts.slice(0, 2).map(({ ids }) => chat.decode(ids));
    expect(decoded).toEqual(['chest pain', 'chest pain\ncough']);
    expect(texts.map(classOf)).toEqual([2, 1, 1]);
    expect(texts.every(({ typeIds }) => typeIds.every((id) => id === 0))).toBe(true);
    expect(texts[2]?.ids).toHaveLength(10);
    expect(truncated).toBe(1);
  });
});
