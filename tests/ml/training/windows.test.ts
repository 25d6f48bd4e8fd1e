// Texts that are read whole: nothing is left out, nothing is read twice, and windows end where sentences do.

import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import type { EncodeOptions } from '../../../src-enclave/ml/training/batching/encode.ts';
import { passagesOf } from '../../../src-enclave/ml/training/batching/passages.ts';
import { windowsOf } from '../../../src-enclave/ml/training/batching/windows.ts';
import { longLetters } from '../../support/long-letters.ts';
import { encodeExamples } from '../../../src-enclave/ml/tasks/index.ts';

const checkpoint = openCheckpoint(join(import.meta.dirname, '../../../assets/models/minilm-med'));
afterAll(() => checkpoint.close());
const tokenizer = checkpoint.tokenizer();
const tokenize = (text: string): readonly number[] => tokenizer.encode(text, { addSpecialTokens: false }).ids;
const whole: EncodeOptions = { task: 'classification', maxTokens: 65_536, whole: true, window: 128 };
const { letter } = expectDefined(longLetters(1)[0], 'letter');

function encode(first: string, second: string | null, reading: EncodeOptions) {
  const example = { row: 6, first, second, label: 1, answer: null };
  return expectDefined(encodeExamples([example], tokenizer, checkpoint.config, reading).texts[0], 'text');
}

describe('passages', () => {
  it('contain every token once, in order, and are adjacent in the text', () => {
    const part = fc.constantFrom(
      'pain',
      'no fever',
      '.',
      '. ',
      '\n',
      '\r\n\r\n',
      ' ',
      '。',
      '发热',
      'x'.repeat(40),
      '3.5',
    );
    const texts = fc.array(part, { maxLength: 80, size: 'max' }).map((parts) => parts.join(''));
    fc.assert(
      fc.property(texts, fc.integer({ min: 2, max: 30 }), (text, room) => {
        const passages = passagesOf(text, tokenize, room);
        expect(passages.flatMap(({ ids }) => ids)).toEqual(tokenize(text));
        expect(Math.max(...passages.map(({ ids }) => ids.length))).toBeLessThanOrEqual(room);
        expect(passages.map(({ start, end }) => text.slice(start, end)).join('')).toBe(text);
      }),
    );
  });

  it('end at a sentence boundary, even if the sentence contains line breaks', () => {
    const text = 'There was no\nevidence of fever. She has no\nhistory of falls. Review in 3.5 weeks.';
    expect(passagesOf(text, tokenize, 9).map(({ start, end }) => text.slice(start, end).trim())).toEqual([
      'There was no\nevidence of fever.',
      'She has no\nhistory of falls.',
      'Review in 3.5 weeks.',
    ]);
  });
});

describe('a text that is read whole', () => {
  it('is a single sequence if it fits', () => {
    const text = encode('No chest pain. No fever.', null, whole);
    expect(text).toEqual(encode('No chest pain. No fever.', null, { task: 'classification', maxTokens: 128 }));
  });

  it('is split into windows of 64 if it does not fit, each with the special tokens', () => {
    const text = encode(letter, null, whole);
    const windows = windowsOf(text).map(({ ids }) => [...ids]);
    const { ids: specials } = tokenizer.encode('', { addSpecialTokens: true });
    expect(windows.flatMap((ids) => ids.slice(1, -1))).toEqual(tokenize(letter));
    for (const ids of windows) expect([ids[0], ids.at(-1), ids.length <= 64]).toEqual([...specials, true]);
    expect(text.unread).toBeUndefined();
  });

  it.each([
    ['first', 0],
    ['second', 1],
  ])('has a short %s text of a pair in every window', (_, type) => {
    const question = 'Did the patient fall?';
    const text = encode(type === 0 ? question : letter, type === 0 ? letter : question, { ...whole, task: 'pair' });
    const special = new Set(tokenizer.specialIds);
    const ofType = (wanted: number) =>
      windowsOf(text).map(({ ids, typeIds }) =>
        [...ids].filter((id, at) => typeIds[at] === wanted && !special.has(id)),
      );
    expect(ofType(type)).toEqual([tokenize(question), tokenize(question)]);
    expect(ofType(1 - type).flat()).toEqual(tokenize(letter));
  });

  it('is refused above the limit, with its row number and none of its text', () => {
    expect(() => encode(letter, null, { ...whole, maxTokens: 150 })).toThrow(
      /^The text in row 7 exceeds the limit of 150 tokens\. .*--max-tokens/,
    );
  });
});

it.each([
  [{ maxTokens: 64 }, 1],
  [{ maxTokens: 140, window: 128 }, 2],
])('a limit of %o truncates the text, and counts the dropped tokens', (reading, windows) => {
  const text = encode(letter, null, { task: 'classification', ...reading });
  expect(windowsOf(text)).toHaveLength(windows);
  expect(text.ids.length - 2 * windows + (text.unread ?? 0)).toBe(tokenize(letter).length);
});
