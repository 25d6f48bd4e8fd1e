import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { countTerms, overlapOf, termBits } from '../../../../src-enclave/ml/model/heads/word-head.ts';

describe('character n-grams', () => {
  it.each([
    ['a', [' a ', ' a ']],
    ['dvt', [' dvt', 'dvt ', ' dvt ']],
    ['ödem', [' öde', 'ödem', 'dem ', ' ödem', 'ödem ']],
    ['a𠮷b', [' a𠮷b', 'a𠮷b ', ' a𠮷b ']],
  ])('are cut from “%s” by code point, in order', (word, grams) => {
    const hashes = grams.map((gram) => crc32(gram) % 2 ** termBits);
    const counted = [...countTerms('chars', [word])].flatMap(([term, count]) =>
      Array.from({ length: count }, () => term),
    );
    expect(counted).toEqual(hashes);
  });
});

describe('salted terms', () => {
  const termOf = (texts: readonly string[], isSalted: boolean) =>
    [...countTerms('words', texts, { isScoped: true, isSalted }).keys()].at(-1);

  it.each([
    [['no ct'], ['at']],
    [['mother fever'], ['bever']],
    [['', 'right'], ['sight']],
  ])('distinguish the last word of %j from %j, unlike those of release 0.3.0', (one, other) => {
    expect(termOf(one, false)).toBe(termOf(other, false));
    expect(termOf(one, true)).not.toBe(termOf(other, true));
  });

  it('give every word of two letters another hash in each scope and text', () => {
    const letters = Array.from('abcdefghijklmnopqrstuvwxyz');
    const words = letters.flatMap((first) => letters.map((second) => first + second)).join(' ');
    const bag = [words, words, words];
    expect(countTerms('words', [bag, bag], { isScoped: true, isSalted: true }).size).toBe(6 * 26 * 26);
  });
});

it('measures the overlap of a pair from both sides', () => {
  expect([...overlapOf(['Gout, gout or flu?', 'gout']).values]).toEqual([Math.fround(1 / 3), 1, Math.fround(5 / 9), 1]);
  expect([...overlapOf(['', 'gout']).values]).toEqual([0, 0, 0, 0]);
});
