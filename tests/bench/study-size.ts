// Measures the time, the traffic and the server's memory of a whole study (letter-study.ts) for several numbers of hospitals, which share
// the same letters.
// Usage: node tests/bench/study-size.ts [--hospitals 4,32] [--threads 1] [--every 1]

import { parseArgs } from 'node:util';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { dealLetters, Parties, runLetterStudy, testHardware } from './letter-study.ts';

const { values } = parseArgs({
  options: {
    hospitals: { type: 'string', default: '4,32' },
    threads: { type: 'string', default: '1' },
    every: { type: 'string', default: '1' },
  },
});
const print = (...cells: readonly (string | number)[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
const megabytes = (...bytes: readonly number[]): string =>
  bytes.map((one) => `${(one / 1e6).toFixed(0)} MB`).join(', ');

await using selfTests = new Parties();
const { store, sentence } = await testHardware(selfTests);
process.stdout.write(`${sentence}\n\n`);
const columns = [
  'hospitals',
  'steps',
  'time',
  'CPU time',
  'each sends, receives',
  'server traffic',
  'server memory: idle, peak',
  'adapter',
];
print(...columns);
print(...columns.map(() => '---'));
for (const count of values.hospitals.split(',').map(Number)) {
  const study = await runLetterStudy(dealLetters(count, Number(values.every)), store, Number(values.threads));
  const { bytesUp, bytesDown, server } = study;
  print(
    count,
    sumOf(study.steps),
    `${study.seconds.toFixed(0)} s`,
    `${study.cpuSeconds.toFixed(0)} s`,
    megabytes(bytesUp / count, bytesDown / count),
    megabytes(bytesUp + bytesDown),
    megabytes(server.idleBytes, server.peakBytes),
    study.adapterHash.slice(0, 8),
  );
}
