import { crc32 } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { countTerms, termBits } from '../../../../src-enclave/ml/model/heads/word-head.ts';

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
