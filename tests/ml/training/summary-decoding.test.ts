import { expect, it } from 'vitest';
import {
  automaticAdjustment,
  summaryAdjustment,
} from '../../../src-enclave/ml/training/generation/summary-decoding.ts';

/** A tokenizer that numbers words and digits as it meets them. Like SentencePiece, it drops the space before a text. */
const pieces: string[] = [];
function encode(text: string): number[] {
  return (text.match(/ ?\p{L}+|./gu) ?? []).map((piece) => {
    if (!pieces.includes(piece)) pieces.push(piece);
    return pieces.indexOf(piece);
  });
}
const tokenizer = {
  decode: (ids: readonly number[]) =>
    ids
      .map((id) => pieces[id])
      .join('')
      .trimStart(),
};

/** Returns the change of each candidate's logit. The end-of-turn token is `#`. */
function changes(
  prompt: string,
  written: string,
  candidates: readonly string[],
  adjustment = summaryAdjustment,
): number[] {
  const adjust = adjustment(encode(prompt), new Set(encode('#')), tokenizer);
  const [ids, asked] = [encode(written), candidates.flatMap(encode)];
  const logits = new Float32Array(pieces.length);
  adjust(logits, ids);
  return asked.map((id) => Number(logits[id]?.toFixed(1)));
}

it('favours each token of the prompt once, and the end of the turn', () => {
  expect(changes('A cough, a cough and fever', '', [' cough', ' fever', '#', ' rash'])).toEqual([1, 1, 1, 0]);
});

it('penalises a word for each time that it was written', () => {
  expect(changes('A cough', 'She has a cough, has a cough and has', [' has', ' cough', ' and'])).toEqual([
    -1.8, -0.2, -0.6,
  ]);
});

it('forgets words that were written long ago', () => {
  expect(changes('', `A rash and${' x'.repeat(127)}`, [' rash', ' and'])).toEqual([0, -0.6]);
});

it.each([
  ['a digit', 'On 2000, on 2000, on', '0'],
  ['punctuation', '| a | b | c', '|'],
  ['the later part of a word', 'a pre-op and a post-op', 'op'],
  ['a denial', 'She has no cough, no fever,', ' no'],
  ['a German denial', 'Sie hat keinen Husten, keinen Schnupfen,', ' keinen'],
  ['a side', 'The left hip, left knee,', ' left'],
  ['a unit after a number', 'Take 5 mg, then 10 mg, then 20', ' mg'],
])('never penalises %s', (_, written, candidate) => {
  expect(changes('', written, [candidate])).toEqual([0]);
});

const letter = 'She has a cough and a fever. She takes aspirin at night. '.repeat(6);
const summary = 'She has a cough and a fever, and takes aspirin.';

it.each([
  ['a summary', letter, summary, 1],
  ['a label', letter, ' cough', 0],
  ['the answer to a short question', 'She has a cough and a fever. She takes aspirin?', summary, 0],
  ['general knowledge', letter, 'Viral infections usually resolve within two weeks without treatment', 0],
  ['JSON', letter, '{"has":"She has a cough and a fever. She takes aspirin.', 0],
])('decides by itself whether to favour the input while it writes %s', (_, prompt, written, bias) => {
  expect(changes(prompt, written, [' night'], automaticAdjustment)).toEqual([bias]);
});

it('lets a rewritten letter repeat a word as often as the letter does', () => {
  expect(changes(letter, letter, [' cough'], automaticAdjustment)).toEqual([1]);
  expect(changes(letter, `${letter}She has a cough.`, [' cough'], automaticAdjustment)).toEqual([0.4]);
});
