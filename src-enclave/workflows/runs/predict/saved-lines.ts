// Compares the saved lines of an unfinished table with the same lines computed again, to decide whether the table can be continued.

import type { TableWriter } from './table-formats.ts';

/** Allows for the rounding of another processor or number of threads. */
const tolerance = 0.001;

/** Returns whether every computed line is among the saved ones, with the same text and nearly the same numbers. */
export function containsLines(saved: string, computed: string, writer: Pick<TableWriter, 'line'>): boolean {
  const number = writer.line([0.5]).includes('0,5') ? /\d+(?:,\d+)?/g : /\d+(?:\.\d+)?/g;
  const parse = (text: string) =>
    text.split('\n').map((line) => ({
      words: line.replaceAll(number, '0'),
      numbers: (line.match(number) ?? []).map((digits) => Number(digits.replace(',', '.'))),
    }));
  const candidates = Map.groupBy(parse(saved), ({ words }) => words);
  const isClose = (one: number, other = Number.NaN): boolean => one === other || Math.abs(one - other) <= tolerance;
  return parse(computed)
    .filter(({ words }) => words !== '')
    .every(({ words, numbers }) =>
      candidates.get(words)?.some((line) => numbers.every((value, at) => isClose(value, line.numbers[at]))),
    );
}
