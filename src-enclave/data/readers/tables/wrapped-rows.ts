// Repairs tables in which each row is one quoted cell: `"1,""Pain in the knee"",A"`. Excel saves a file this way after opening it with the
// wrong delimiter, which puts everything into the first column.

import { parseRecords } from './csv-records.ts';

const outer = { delimiter: ';', isQuoted: true, isPadded: false } as const;

const cell = /^"[^"]*(?:""[^"]*)*"$/;
const unwrapped = (line: string): string => (cell.test(line) ? line.slice(1, -1).replaceAll('""', '"') : line);

/** True if most of the first lines are single quoted cells that contain as many delimiters as the header. */
export function hasWrappedRows(text: string): boolean {
  const lines = text
    .slice(0, 200_000)
    .split(/[\r\n]+/)
    .filter((line) => line !== '')
    .slice(0, 50);
  const [header = '', ...rows] = lines;
  const wrapped = rows.filter((line) => cell.test(line));
  if (wrapped.length < 2 || wrapped.length < rows.length / 2) return false;
  const count = (line: string, delimiter: string): number =>
    unwrapped(line)
      .replaceAll(/"[^"]*"/g, '')
      .split(delimiter).length;
  return [',', '\t', '|', ';'].some((delimiter) => {
    const names = count(header, delimiter);
    return names > 1 && wrapped.filter((line) => count(line, delimiter) === names).length >= wrapped.length * 0.9;
  });
}

/** Unwraps each row to an ordinary line. Line breaks within a row are kept. */
export async function* unwrapRows(
  chunks: AsyncIterable<string>,
  name: string,
): AsyncGenerator<string, void, undefined> {
  for await (const records of parseRecords(chunks, name, outer))
    yield records.map(({ cells }) => `${cells.join(outer.delimiter)}\n`).join('');
}
