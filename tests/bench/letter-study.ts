// Runs a whole study on the sample letters with the commands of docs/create-a-study.md, on loopback: `study`, `serve`, `office follow` and
// one `join` for each hospital. It uses synchronous training, secure aggregation and the default recipe. Every party has its own processes
// and data folder. CPU time and memory are read from /proc, so this needs Linux.

import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { jsonOrNull } from '../../src-enclave/common/base/json.ts';
import { sumBy } from '../../src-enclave/common/base/sums.ts';
import { suitsComputer } from '../../src-enclave/ml/engine/choose-arithmetic.ts';
import { chooseEngineOnce } from '../../src-enclave/ml/engine/choose-engine.ts';
import { termsSchema } from '../../src-enclave/common/schemas/study/study.ts';
import { freePort } from '../support/free-port.ts';

const letterSchema = z.object({ hospital: z.string(), letter: z.string(), thrombosis: z.enum(['no', 'yes']) });
export type Letter = z.infer<typeof letterSchema>;
export type Letters = Readonly<Record<'train' | 'val' | 'test', readonly Letter[]>>;

/**
 * Divides the sample letters, with the sample's split. Four hospitals get their own letters, and any other number gets them in turn.
 * @param every Keeps only every nth letter of each hospital, for a short trial of the benchmark.
 */
export function dealLetters(hospitals: number, every: number): readonly Letters[] {
  const all = z
    .array(letterSchema)
    .parse(parse(readFileSync(assetPath('samples', 'sample-discharge-letters.csv')), { columns: true }));
  const rows = z.array(z.int());
  const split = z
    .object({ train: rows, val: rows, test: rows })
    .parse(JSON.parse(readFileSync(assetPath('samples', 'sample-discharge-letters.split.json'), 'utf8')));
  const names = [...new Set(all.map(({ hospital }) => hospital))].toSorted();
  return Array.from({ length: hospitals }, (_, place) => {
    const own = (set: readonly number[]): readonly Letter[] =>
      set
        .map((row) => expectDefined(all[row], 'letter'))
        .filter(({ hospital }, at) => (hospitals === names.length ? names.indexOf(hospital) : at % hospitals) === place)
        .filter((_letter, at) => at % every === 0);
    return { train: own(split.train), val: own(split.val), test: own(split.test) };
  });
}

/** Returns the CPU time of all child processes that have ended, including their children. Linux counts it in hundredths of a second. */
function childCpuSeconds(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/** Starts a stopwatch, and returns the function that reads it. */
export function startTimes(): () => { readonly seconds: number; readonly cpuSeconds: number } {
  const [since, cpuBefore] = [performance.now(), childCpuSeconds()];
  return () => ({ seconds: (performance.now() - since) / 1000, cpuSeconds: childCpuSeconds() - cpuBefore });
}

/** The processes of one measurement and their temporary folder. Disposing of it ends those that still run. */
export class Parties implements AsyncDisposable {
  readonly folder = mkdtempSync(join(tmpdir(), 'cloister-bench-'));
  readonly #started: { readonly stop: () => void; readonly ended: Promise<unknown> }[] = [];

  /** `first` resolves when the process has printed a line, and `ended` to all the JSON values that it printed. */
  start(program: string, words: readonly string[], environment: Readonly<Record<string, string>> = {}) {
    const child = spawn(program, words, { cwd: this.folder, env: { ...process.env, ...environment } });
    const printed: unknown[] = [];
    let errors = '';
    child.stderr.on('data', (part: Buffer) => (errors += part.toString()));
    const lines = createInterface({ input: child.stdout }).on('line', (line) => printed.push(jsonOrNull(line)));
    const ended = new Promise<readonly unknown[]>((resolve, reject) => {
      child.on('error', reject).on('close', (code) => {
        if (code === 0) resolve(printed);
        else reject(new Error(`${words.join(' ')} failed: ${JSON.stringify(printed.at(-1))}\n${errors.slice(-2000)}`));
      });
    });
    const first = Promise.race([new Promise((resolve) => lines.once('line', resolve)), ended]);
    first.catch(() => {});
    const party = { processId: child.pid, first, ended, stop: (): void => void child.kill('SIGTERM') };
    this.#started.push(party);
    return party;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { stop } of this.#started) stop();
    await Promise.allSettled(this.#started.map(async ({ ended }) => await ended));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/**
 * Runs the hardware self-tests, which a computer runs once and then caches. Every party gets a copy of their results.
 */
export async function testHardware({
  folder,
}: Parties): Promise<{ readonly store: string; readonly sentence: string }> {
  const times = startTimes();
  await chooseEngineOnce(folder);
  let arithmetic = 'float32';
  for (const integers of ['int16', 'int8'] as const) if (await suitsComputer(integers, folder)) arithmetic = integers;
  const seconds = times().seconds.toFixed(1);
  return {
    store: folder,
    sentence: `The hardware self-tests chose ${arithmetic} in ${seconds} s, which is not counted below.`,
  };
}

/** Writes a hospital's table and split, and returns the flags of `join` that name them. */
function writeLetters(folder: string, { train, val, test }: Letters): readonly string[] {
  const [data, split] = [join(folder, 'letters.jsonl'), join(folder, 'split.json')];
  const all = [...train, ...val, ...test];
  const rowsOf = (set: readonly Letter[]): readonly number[] => set.map((letter) => all.indexOf(letter));
  mkdirSync(folder);
  writeFileSync(data, all.map(({ letter, thrombosis }) => `${JSON.stringify({ letter, thrombosis })}\n`).join(''));
  writeFileSync(split, JSON.stringify({ train: rowsOf(train), val: rowsOf(val), test: rowsOf(test) }));
  return ['--keep-identifiers', '--data', data, '--split', split, '--text', 'letter', '--label', 'thrombosis'];
}

const joinedSchema = z.object({ adapterHash: z.string(), bytesUp: z.number(), bytesDown: z.number() });
const stepSchema = z.object({ kind: z.literal('step'), round: z.int(), steps: z.int(), tokens: z.int() });

/** Returns the number of gradient steps in each round that had any, from the events that the hospitals printed. */
function stepsByRound(events: readonly unknown[]): readonly number[] {
  const steps = events.flatMap((event) => stepSchema.safeParse(event).data ?? []);
  return [...new Map(steps.toSorted((a, b) => a.round - b.round).map((one) => [one.round, one.steps])).values()];
}

export function peakBytesOf(processId: number | undefined): number {
  return 1024 * Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${processId}/status`, 'utf8'))?.[1]);
}

/**
 * Measures from the start of `cloister study` until all parties have their results and the server has stopped.
 * @param store The folder that holds the results of `testHardware`.
 */
export async function runLetterStudy(letters: readonly Letters[], store: string, threads: number) {
  await using parties = new Parties();
  const hospitals = letters.map((own, place) => {
    const name = `hospital-${place + 1}`;
    return { name, data: writeLetters(join(parties.folder, `${name}-data`), own) };
  });
  const names = hospitals.map(({ name }) => name);
  const homeOf = (party: string): string => join(parties.folder, party);
  for (const party of ['office', ...names]) cpSync(store, dataFolders(homeOf(party)).models, { recursive: true });
  const program = join(import.meta.dirname, '../../bin/cloister.js');
  const cloister = (party: string, ...words: readonly string[]) =>
    parties.start(process.execPath, [program, ...words, '--json'], { CLOISTER_HOME: homeOf(party) });
  const design = `study pilot --title Thrombosis --office Office --purpose Benchmark --task classification --labels no,yes --hospitals ${names.join()} --together steps --secure-aggregation --server ws://127.0.0.1:${await freePort()} --simulated`;

  const times = startTimes();
  const created = await cloister('office', ...design.split(' ')).ended;
  const { termsHash, terms } = z.object({ termsHash: z.string(), terms: termsSchema }).parse(created.at(-1));
  const server = cloister('operator', 'serve', 'pilot/send/thrombosis.cloister-server');
  await server.first;
  const idleBytes = peakBytesOf(server.processId);
  const office = cloister('office', 'office', 'follow', 'pilot');
  const joins = hospitals.map(({ name, data }) =>
    cloister(
      name,
      'join',
      `pilot/send/${name}.cloister-study`,
      '--approve',
      termsHash,
      '--threads',
      `${threads}`,
      ...data,
    ),
  );
  const [, ...printed] = await Promise.all([office, ...joins].map(async ({ ended }) => await ended));
  const peakBytes = peakBytesOf(server.processId);
  server.stop();
  await server.ended;

  const joined = printed.map((lines) => joinedSchema.parse(lines.at(-1)));
  const [adapterHash, other] = new Set(joined.map((one) => one.adapterHash));
  if (other !== undefined) throw new Error('the hospitals ended with different adapters');
  return {
    ...times(),
    terms,
    adapterHash: expectDefined(adapterHash, 'adapter'),
    steps: stepsByRound(printed.flat()),
    tokens: sumBy(printed.flat(), (event) => stepSchema.safeParse(event).data?.tokens ?? 0),
    bytesUp: sumBy(joined, ({ bytesUp }) => bytesUp),
    bytesDown: sumBy(joined, ({ bytesDown }) => bytesDown),
    server: { idleBytes, peakBytes },
  };
}
