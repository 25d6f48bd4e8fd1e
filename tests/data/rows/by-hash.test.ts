import { expect, it } from 'vitest';
import { partitionByHash, splitByHash } from '../../../src-enclave/data/rows/by-hash.ts';

const rowsOf = (isByPerson: boolean) =>
  Array.from({ length: 1200 }, (_, row) => ({
    row,
    first: `text ${row}`,
    second: null,
    label: row % 7 === 0 ? 1 : 0,
    ...(isByPerson ? { person: `p${row % 400}` } : {}),
  }));
type Rows = ReturnType<typeof rowsOf>;

const ways = {
  split: (rows: Rows) => Object.values(splitByHash(rows, { train: 0.8, validation: 0.1 }, 1)),
  even: (rows: Rows) => partitionByHash(rows, { hospitals: 4, alpha: null, seed: 1 }),
  skewed: (rows: Rows) => partitionByHash(rows, { hospitals: 4, alpha: 0.5, seed: 1 }),
};

it.each(Object.entries(ways))('%s: removing a patient moves no other, and each is in one part', (_, divide) => {
  const textsOf = (rows: Rows) => divide(rows).map((part) => part.map((index) => rows[index]?.first));
  for (const isByPerson of [true, false]) {
    const all = rowsOf(isByPerson);
    const left = all.filter(({ row }) => (isByPerson ? row % 400 : row) !== 0).map((one, row) => ({ ...one, row }));
    const kept = new Set<unknown>(left.map(({ first }) => first));
    expect(textsOf(left)).toEqual(textsOf(all).map((part) => part.filter((text) => kept.has(text))));
  }
  const people = divide(rowsOf(true)).flatMap((part) => [...new Set(part.map((index) => index % 400))]);
  expect(people).toHaveLength(400);
});

it('keeps the shares of the ratio on average', () => {
  const [train = [], , test = []] = ways.split(rowsOf(false));
  expect(Math.abs(train.length / 1200 - 0.8)).toBeLessThan(0.04);
  expect(Math.abs(test.length / 1200 - 0.1)).toBeLessThan(0.03);
});

it('refuses more hospitals than people', () => {
  const rows = rowsOf(true).filter(({ row }) => row % 400 < 3);
  expect(() => ways.even(rows)).toThrow(/3 people could not be divided among 4/);
});
