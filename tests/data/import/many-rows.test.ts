import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';

import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { arrangeRows, leftOut } from '../../../src-enclave/data/import/arrange-rows.ts';
import { DistinctCount } from '../../../src-enclave/data/import/distinct-count.ts';
import { RowIndex } from '../../../src-enclave/data/rows/leakage/row-index.ts';
import { RowSorter } from '../../../src-enclave/data/import/row-sorter.ts';
import { signatureOf } from '../../../src-enclave/data/rows/leakage/text-signatures.ts';

const word = fc.constantFrom(0, 1, 2, 0x7fffffff, 0x80000000, 0xffffffff);

describe('RowSorter', () => {
  it('sorts stably by several keys, as a comparator would', () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(word, word), { maxLength: 40 }), (keys) => {
        const high = (row: number): number => keys[row]?.[0] ?? 0;
        const low = (row: number): number => keys[row]?.[1] ?? 0;
        const rows = Uint32Array.from(keys.keys()).reverse();
        const expected = [...rows].sort((a, b) => high(a) - high(b) || low(a) - low(b));
        expect([...new RowSorter(keys.length).sort(rows, high, low)]).toEqual(expected);
      }),
    );
  });
});

describe('DistinctCount', () => {
  it('counts each number once, however many come', () => {
    const count = new DistinctCount();
    const random = createRandom(1, 'distinct');
    const seen = new Set<number>();
    for (let index = 0; index < 20_000; index++) {
      const value = random.integer(6000) * 2 ** 39;
      seen.add(value);
      count.add(value);
    }
    expect(count.size).toBe(seen.size);
    count.add(-1);
    expect(count.size).toBe(seen.size + 1);
  });
});

describe('arrangeRows', () => {
  it('leaves no set of the split empty when each label has few patients', () => {
    const index = new RowIndex(60);
    for (let row = 0; row < 60; row++)
      index.add({
        signature: signatureOf(`letter ${row * 7919} of its own`, null),
        person: String(row % 20).padStart(64, '0'),
        label: row % 5,
        isDropped: false,
      });
    const { place } = arrangeRows(index, {
      split: { kind: 'ratio', shares: [0.8, 0.1, 0.1], random: createRandom(1, 'import-split') },
      sourceRows: Uint32Array.from({ length: 60 }, (_, row) => row),
      keepsTogether: false,
      isStratified: true,
    });
    for (const part of [0, 1, 2]) expect(place.filter((one) => one === part).length).toBeGreaterThan(2);
  });

  const textOf = (seed: number): string[] => {
    const random = createRandom(seed, 'text');
    return Array.from({ length: 60 }, () => `w${random.integer(5000)}`);
  };

  /** Three hundred rows of a hundred people; every third nearly says what the one before it says, every tenth exactly. */
  function indexOf(): { readonly index: RowIndex; readonly personOf: (row: number) => number } {
    const index = new RowIndex(300);
    const personOf = (row: number): number => (row * 7) % 100;
    for (let row = 0; row < 300; row++) {
      const words = textOf(row % 3 === 2 || row % 10 === 9 ? row - 1 : row);
      if (row % 3 === 2) words[59] = 'another';
      const person = personOf(row).toString(16).padStart(64, 'a').slice(-8).padEnd(64, '0');
      const signature = signatureOf(words.join(' '), null);
      index.add({ signature, person, label: row % 2, isDropped: row === 0 });
    }
    return { index, personOf };
  }

  it.each([true, false])('keeps each patient in one set, and near-duplicates too on request (%s)', (keepsTogether) => {
    const { index, personOf } = indexOf();
    const { place, people, dropped, exactPairsAcross, nearPairsAcross, groupsKeptTogether } = arrangeRows(index, {
      split: { kind: 'ratio', shares: [0.6, 0.2, 0.2], random: createRandom(1, 'split') },
      sourceRows: new Uint32Array(300),
      keepsTogether,
      isStratified: false,
    });
    const sides = new Map<number, Set<number>>();
    for (const [row, part] of place.entries())
      if (part !== leftOut) sides.set(personOf(row), (sides.get(personOf(row)) ?? new Set()).add(part));
    expect([...sides.values()].every((parts) => parts.size === 1)).toBe(true);
    expect(people).toEqual({
      byPart: [0, 1, 2].map((part) => [...sides.values()].filter((parts) => parts.has(part)).length),
      all: sides.size,
    });
    expect([place[0], dropped]).toEqual([leftOut, 1]);
    expect([exactPairsAcross > 0, nearPairsAcross > 0, groupsKeptTogether > 0]).toEqual(
      keepsTogether ? [false, false, true] : [true, true, false],
    );
  });

  it('refuses more rows than its memory limit allows', () => {
    expect(() => new RowIndex(5_000_001)).toThrow(/more than 5,000,000 usable rows/);
  });
});
