// Measures the CPU time of reading a note's structure: on the sample notes, and on ever longer notes without line breaks or full stops.
// Usage: node tests/bench/statements.ts

import { readFileSync } from 'node:fs';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { statementsOf } from '../../src-enclave/common/notes/statements.ts';
import { samplePath } from '../../src-enclave/workflows/runs/run-data.ts';

const notes = z
  .array(z.object({ letter: z.string() }))
  .parse(parse(readFileSync(samplePath('notes')), { columns: true }))
  .map(({ letter }) => letter);

/** Returns the lowest of three times, in milliseconds. */
function cpuMs(texts: readonly string[]): number {
  const times = Array.from({ length: 3 }, () => {
    const start = process.cpuUsage();
    for (const text of texts) statementsOf(text);
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1000;
  });
  return Math.min(...times);
}

process.stdout.write(`One sample note: ${(cpuMs(notes) / notes.length).toFixed(2)} ms\n`);
const unbroken = notes
  .join(' ')
  .replaceAll(/[.\s]+/g, ' ')
  .repeat(3);
for (const characters of [125_000, 250_000, 500_000, 1_000_000])
  process.stdout.write(`${characters} characters: ${cpuMs([unbroken.slice(0, characters)]).toFixed(0)} ms\n`);
