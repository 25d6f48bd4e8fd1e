// Measures the leakage check on made-up letters of 360 words: a shared opening and 20 of 200 sentences. One in ten test letters is a copy
// of a training letter with one sentence added. Usage: node tests/bench/leakage.ts [LETTERS]

import { createRandom } from '../../src-enclave/common/base/random.ts';
import { findLeakage } from '../../src-enclave/data/rows/leakage/find-leakage.ts';
import { RowIndex } from '../../src-enclave/data/rows/leakage/row-index.ts';
import { signatureOf } from '../../src-enclave/data/rows/leakage/text-signatures.ts';

const letters = Number(process.argv[2] ?? 100_000);
const firstTest = Math.round(0.9 * letters);
const random = createRandom(1, 'leakage');
const words = (length: number): string => Array.from({ length }, () => `w${random.integer(5000)}`).join(' ');
const [opening, sentences] = [words(120), Array.from({ length: 200 }, () => words(12))];
const drawn = new Uint8Array(20 * letters).map(() => random.integer(sentences.length));
const letter = (row: number): string =>
  [opening, ...Array.from(drawn.subarray(20 * row, 20 * row + 20), (at) => sentences[at])].join('. ');
const isCopy = (row: number): boolean => row >= firstTest && row % 10 === 0;
const cpuSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6;

const start = cpuSeconds();
const index = new RowIndex(letters);
for (let row = 0; row < letters; row++) {
  const text = isCopy(row) ? `${letter(row - firstTest)} ${words(12)}` : letter(row);
  index.set(row, { signature: signatureOf(text, null), person: null });
}
const indexed = cpuSeconds();
const rows = new Uint32Array(letters).map((_, row) => row);
const flags = findLeakage(index, rows.subarray(0, firstTest), rows.subarray(firstTest));
const flagged = rows.subarray(firstTest).filter((_, at) => flags[at] !== 0);
const result = {
  letters,
  indexSeconds: indexed - start,
  searchSeconds: cpuSeconds() - indexed,
  peakMegabytes: process.resourceUsage().maxRSS / 1000,
  copies: rows.filter(isCopy).length,
  found: flagged.filter(isCopy).length,
  falseAlarms: flagged.filter((row) => !isCopy(row)).length,
};
process.stdout.write(`${JSON.stringify(result)}\n`);
