// Made-up rows with many labels. Each label has a word of its own, which most of its rows and a few others contain.

import { createRandom } from '../../src-enclave/common/base/random.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';

/** Returns a different word of letters for each number. */
export const wordOf = (number: number): string =>
  (((number * 7919) % 90_001) + 10_000).toString().replaceAll(/\d/g, (digit) => 'bakemirotu'.charAt(Number(digit)));

/** Earlier labels are commoner. */
export function codedRows(labels: number, count: number, from = 0): EncodedText[] {
  return Array.from({ length: count }, (_, place) => {
    const random = createRandom(from + place, 'coded');
    const draw = (): number => Math.floor(labels * random.uniform() ** 2);
    const own = [...new Set([draw(), draw(), draw()])];
    const filler = Array.from({ length: 8 }, () => labels + random.integer(40));
    const words = [...own.filter(() => random.uniform() < 0.85), random.integer(2 * labels), ...filler];
    return {
      ids: [from + place],
      typeIds: [],
      source: [words.map(wordOf).join(' ')],
      target: { kind: 'labels', labels: own },
    };
  });
}
