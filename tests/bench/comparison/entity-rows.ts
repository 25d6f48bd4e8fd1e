// Turns abstracts with marked entities into sentences, as benchmarks on the NCBI disease corpus usually do.

import { z } from 'zod';

export const spansSchema = z.array(z.object({ start: z.int(), end: z.int(), label: z.string() }));
const abstractSchema = z.object({
  id: z.string(),
  part: z.string(),
  text: z.string(),
  spans: spansSchema,
});

/** Splits an abstract after each full stop that precedes a capital letter and is not within an entity. */
export function sentencesOfAbstract(row: unknown) {
  const { id, part, text, spans } = abstractSchema.parse(row);
  const starts = [0, ...Array.from(text.matchAll(/(?<=\. +)[A-Z]/g), ({ index }) => index)].filter(
    (at) => !spans.some(({ start, end }) => start < at && at < end),
  );
  return starts.map((from, place) => {
    const to = starts[place + 1] ?? text.length;
    const own = spans
      .filter(({ start }) => from <= start && start < to)
      .map(({ start, end, label }) => ({ start: start - from, end: end - from, label }));
    return { article: id, part, text: text.slice(from, to), spans: JSON.stringify(own) };
  });
}
