// Compares what `cloister join --estimate` tells a hospital with what the study then takes, on loopback. The office states the true rows
// and length. Memory is the sum of the peaks of `join` and its study process, read from /proc, so this needs Linux. Each hospital has one
// thread. Its time is the wall time of `join`, or its CPU time if there are fewer cores than hospitals. SmolLM2 needs CLOISTER_SMOLLM2.
// Usage: node tests/bench/study-cost.ts [--cases letters,secure,rounds,smollm2] [--rows N] [--data LETTERS.jsonl] [--study="FLAGS"] [--join="FLAGS"]
// `--data` replaces the sample letters with rows of `text` and `target`, which is yes or no.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { sumBy, sumOf } from '../../src-enclave/common/base/sums.ts';
import { defaultModel } from '../../src-enclave/common/options/built-in-models.ts';
import { studyCostSchema } from '../../src-enclave/common/schemas/study/study-cost.ts';
import { lengthMeter } from '../../src-enclave/workflows/runs/plan/text-lengths.ts';
import { freePort } from '../support/free-port.ts';
import { dealLetters, Parties, peakBytesOf, startTimes, testHardware } from './letter-study.ts';
import { mentionNotes } from './mention-notes.ts';

const text = { type: 'string', default: '' } as const;
const { values } = parseArgs({
  options: {
    cases: { ...text, default: 'letters,secure,rounds,smollm2' },
    rows: text,
    data: text,
    study: text,
    join: text,
  },
});
const rowSchema = z.object({ text: z.string(), target: z.string() });

function letters() {
  if (values.data !== '')
    return readFileSync(values.data, 'utf8')
      .trim()
      .split('\n')
      .map((line) => rowSchema.parse(JSON.parse(line)));
  const all = dealLetters(1, 1).flatMap((sets) => Object.values(sets).flat());
  return all.map(({ letter, thrombosis }) => ({ text: letter, target: thrombosis }));
}

function summaries() {
  const notes = mentionNotes(3000, 0, 1).map(({ note = '' }) => note);
  return notes.slice(2000).map((target, at) => ({ text: `${target}\n${notes[at]}\n${notes[1000 + at]}`, target }));
}

const classifier = {
  task: 'classification',
  model: defaultModel('classification'),
  table: letters,
  column: '--label',
} as const;
const generator = {
  task: 'generation',
  model: process.env['CLOISTER_SMOLLM2'],
  table: summaries,
  column: '--answer',
} as const;
const cases = [
  { name: 'letters', ...classifier, hospitals: 2, rows: 240, flags: '--labels no,yes' },
  {
    name: 'secure',
    ...classifier,
    hospitals: 3,
    rows: 160,
    flags: '--labels no,yes --together steps --secure-aggregation',
  },
  { name: 'rounds', ...classifier, hospitals: 2, rows: 240, flags: '--labels no,yes --together rounds' },
  { name: 'smollm2', ...generator, hospitals: 2, rows: 64, flags: '--licence Apache-2.0' },
];

/** Follows a process and its children, and returns the function that stops this and gives the sum of their peak memory. */
function watchMemory(processId: number | undefined): () => number {
  const peaks = new Map<number | undefined, number>();
  const timer = setInterval(() => {
    try {
      const children = readFileSync(`/proc/${processId}/task/${processId}/children`, 'utf8').match(/\d+/g) ?? [];
      for (const id of [processId, ...children.map(Number)]) peaks.set(id, peakBytesOf(id) || (peaks.get(id) ?? 0));
    } catch {
      // The process has ended.
    }
  }, 200).unref();
  return () => {
    clearInterval(timer);
    return sumOf([...peaks.values()]);
  };
}

const compared = (estimated: number, measured: number, unit: number): string =>
  `${(estimated / unit).toFixed(1)} / ${(measured / unit).toFixed(1)} (${(100 * (estimated / measured - 1)).toFixed(0)}%)`;

async function measure(study: (typeof cases)[number], store: string): Promise<readonly string[]> {
  await using parties = new Parties();
  const { task, hospitals } = study;
  const [rows, model] = [Number(values.rows) || study.rows, expectDefined(study.model, 'CLOISTER_SMOLLM2')];
  const needed = hospitals * Math.round(rows / 0.8);
  const table = study.table().slice(0, needed);
  if (table.length < needed) throw new Error(`${needed} rows are needed, but there are only ${table.length}`);
  const examples = table.map((one, row) => ({ row, first: one.text, second: null, label: 0, answer: one.target }));
  const tokens = Math.round(sumOf((await lengthMeter(store)({ task, examples }, model)).tokens) / needed);
  const names = Array.from({ length: hospitals }, (_, place) => `hospital-${place + 1}`);
  for (const [place, name] of names.entries()) {
    cpSync(store, dataFolders(join(parties.folder, name)).models, { recursive: true });
    const own = table.filter((_, row) => row % hospitals === place);
    writeFileSync(join(parties.folder, `${name}.jsonl`), own.map((row) => `${JSON.stringify(row)}\n`).join(''));
  }
  const program = join(import.meta.dirname, '../../bin/cloister.js');
  const cloister = (party: string, words: string, ...more: readonly string[]) =>
    parties.start(process.execPath, [program, ...words.trim().split(/ +/), ...more, '--json'], {
      CLOISTER_HOME: join(parties.folder, party),
    });
  const joinAs = (name: string, flags: string) =>
    cloister(name, `join pilot/send/${name}.cloister-study --threads 1 ${flags} ${values.join}`);
  const design = `study pilot --title Cost --office Office --purpose Benchmark --task ${task} --hospitals ${names.join()} --expected-rows ${rows} --expected-tokens ${tokens} --server ws://127.0.0.1:${await freePort()} --simulated ${study.flags} ${values.study}`;
  const { termsHash } = z
    .object({ termsHash: z.string() })
    .parse((await cloister('office', design, '--model', model).ended).at(-1));
  // The hospitals estimate at the same time, as they will train, because two virtual cores may share one physical core.
  const [estimate] = await Promise.all(names.map((name) => joinAs(name, '--estimate').ended));
  const { cost } = z.object({ cost: studyCostSchema }).parse(estimate?.at(-1));
  await cloister('operator', 'serve pilot/send/cost.cloister-server').first;

  const times = startTimes();
  const joined = await Promise.all(
    names.map(async (name) => {
      const party = joinAs(
        name,
        `--approve ${termsHash} --keep-identifiers --data ${name}.jsonl --text text ${study.column} target`,
      );
      const peak = watchMemory(party.processId);
      const traffic = z.object({ bytesUp: z.number(), bytesDown: z.number() }).parse((await party.ended).at(-1));
      return { ...traffic, memoryBytes: peak() };
    }),
  );
  const { seconds, cpuSeconds } = times();
  return [
    `${study.name}: ${hospitals} × ${rows} rows of ${tokens} tokens`,
    compared(cost.computeSeconds, hospitals > availableParallelism() ? cpuSeconds / hospitals : seconds, 1),
    ...(['bytesUp', 'bytesDown', 'memoryBytes'] as const).map((key) =>
      compared(cost[key], sumBy(joined, (one) => one[key]) / hospitals, 1e6),
    ),
    (cpuSeconds / hospitals).toFixed(1),
  ];
}

const print = (cells: readonly string[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
await using selfTests = new Parties();
const { store, sentence } = await testHardware(selfTests);
process.stdout.write(`${sentence}\n\n`);
const columns = ['estimated / measured', 'time, s', 'sent, MB', 'received, MB', 'memory, MB', 'CPU time, s'];
print(columns);
print(columns.map(() => '---'));
for (const asked of values.cases.split(','))
  print(
    await measure(
      expectDefined(
        cases.find(({ name }) => name === asked),
        `case ${asked}`,
      ),
      store,
    ),
  );
