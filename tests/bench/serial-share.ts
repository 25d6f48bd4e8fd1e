// Measures the serial share of a whole `train` run with the default recipe: the CPU time of its main thread, which more cores do not
// shorten, divided by that of all its threads. Without --data, the letters are recombined from the sample's sentences.
// Usage: node tests/bench/serial-share.ts [--letters 150,1500] [--data JSONL with text and label] [--threads 2] [--model NAME]

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { dealLetters } from './letter-study.ts';

const { values } = parseArgs({
  options: {
    letters: { type: 'string', default: '150,1500' },
    data: { type: 'string' },
    threads: { type: 'string', default: '2' },
    model: { type: 'string', default: 'minilm-notes' },
  },
});

/** About 500 tokens. */
const letterLength = 2200;

/** A tenth of the labels contradict their letter, so that the recipe does not skip fine-tuning. */
function madeUpLetters(count: number): readonly string[] {
  const sentences = dealLetters(1, 1).flatMap(({ train }) => train.flatMap(({ letter }) => letter.split(/(?<=\.)\s+/)));
  const random = createRandom(1, 'letters');
  return Array.from({ length: count }, () => {
    const isCase = random.uniform() < 0.3;
    let text = isCase ? 'The biopsy confirms sarcoidosis.' : 'The biopsy was unremarkable.';
    while (text.length < letterLength) text += ` ${sentences[random.integer(sentences.length)]}`;
    return JSON.stringify({ text, label: isCase === random.uniform() < 0.9 ? 'yes' : 'no' });
  });
}

const reportAtExit = `process.on('exit', () => {
  const seconds = [process.threadCpuUsage(), process.cpuUsage()].map(({ user, system }) => (user + system) / 1e6);
  process.getBuiltinModule('fs').writeSync(3, seconds.join());
});`;

const folder = mkdtempSync(join(tmpdir(), 'cloister-serial-'));
try {
  process.stdout.write('| letters | main thread, s | all threads, s | serial share |\n| ---: | ---: | ---: | ---: |\n');
  for (const count of values.letters.split(',').map(Number)) {
    const data = join(folder, `${count}.jsonl`);
    const rows = values.data
      ? readFileSync(values.data, 'utf8').trim().split('\n').slice(0, count)
      : madeUpLetters(count);
    writeFileSync(data, rows.join('\n'));
    const words = [
      `--import=data:text/javascript,${encodeURIComponent(reportAtExit)}`,
      join(import.meta.dirname, '../../bin/cloister.js'),
      ...'train --task classification --text text --label label --keep-identifiers --arithmetic int16'.split(' '),
      ...Object.entries({
        data,
        out: join(folder, `run-${count}`),
        threads: values.threads,
        model: values.model,
      }).flatMap(([name, value]) => [`--${name}`, value]),
    ];
    const env = { ...process.env, CLOISTER_HOME: join(folder, 'home') };
    const { status, output } = spawnSync(process.execPath, words, { env, stdio: ['ignore', 2, 2, 'pipe'] });
    if (status !== 0) throw new Error(`train ended with code ${status}.`);
    const [main = Number.NaN, all = Number.NaN] = String(output[3]).split(',').map(Number);
    process.stdout.write(
      `| ${rows.length} | ${main.toFixed(1)} | ${all.toFixed(1)} | ${((100 * main) / all).toFixed(1)}% |\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
