// Runs a text generation study with `serve`, `office follow` and three `join` processes, with the default deadlines. Cedar is suspended for
// nine tenths of the time, and Birch is killed and restarted. It fails unless all three contribute throughout and end with one adapter.
// With --plain there is no secure aggregation, so two hospitals would be enough to continue. It needs POSIX signals.
// Usage: node tests/bench/slow-hospital.ts MODEL [--rows 16] [--slowdown 10] [--plain]

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { jsonOrNull } from '../../src-enclave/common/base/json.ts';
import { officeViewSchema } from '../../src-enclave/common/schemas/study/office.ts';
import { freePort } from '../support/free-port.ts';
import { Parties, startTimes, testHardware } from './letter-study.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string', default: '16' },
    slowdown: { type: 'string', default: '10' },
    plain: { type: 'boolean', default: false },
  },
});
const model = resolve(expectDefined(positionals[0], 'the path of a model'));
const [rows, slowdown] = [Number(values.rows), Number(values.slowdown)];
const names = ['ash', 'birch', 'cedar'];
const sliceMs = 20;
const program = join(import.meta.dirname, '../../bin/cloister.js');
const say = (text: string): void => void process.stdout.write(`${text}\n`);
const eventSchema = z.object({ kind: z.string(), step: z.int(), steps: z.int(), adapterHash: z.string() }).partial();

await using selfTests = new Parties();
await using parties = new Parties();
const { store } = await testHardware(selfTests);
const homeOf = (party: string) => ({ CLOISTER_HOME: join(parties.folder, party) });
const cloister = (party: string, ...words: readonly string[]) =>
  parties.start(process.execPath, [program, ...words, '--json'], homeOf(party));
const all = Array.from({ length: rows + 2 }, (_, row) => row);
writeFileSync(join(parties.folder, 'split.json'), JSON.stringify({ train: all.slice(2), val: [0], test: [1] }));
for (const name of names) {
  const lines = all.map((row) => JSON.stringify({ note: `Ward ${name}: give ${row + 1} mg.`, dose: `${row + 1} mg` }));
  writeFileSync(join(parties.folder, `${name}.jsonl`), lines.join('\n'));
  cpSync(store, dataFolders(homeOf(name).CLOISTER_HOME).models, { recursive: true });
}

const times = startTimes();
const design = `study pilot --title Doses --office Office --purpose Benchmark --task generation --licence none --hospitals ${names.join()} --together steps --rounds 1 --epochs 1 --batch 16 --max-tokens 64 --server ws://127.0.0.1:${await freePort()} --simulated${values.plain ? ' --no-secure-aggregation' : ''}`;
const created = await cloister('office', ...design.split(' '), '--model', model).ended;
const { termsHash } = z.object({ termsHash: z.string() }).parse(created.at(-1));
await cloister('operator', 'serve', 'pilot/send/doses.cloister-server').first;
const office = cloister('office', 'office', 'follow', 'pilot');

/** Starts `join` in its own process group, so that a signal reaches its enclave too. */
function startHospital(name: string) {
  const words = `join pilot/send/${name}.cloister-study --approve ${termsHash} --data ${name}.jsonl --text note --answer dose --split split.json --threads 1 --json`;
  const child = spawn(process.execPath, [program, ...words.split(' ')], {
    cwd: parties.folder,
    env: { ...process.env, ...homeOf(name) },
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const events: z.infer<typeof eventSchema>[] = [];
  let lastLine = '';
  createInterface({ input: child.stdout }).on('line', (line) => {
    lastLine = line;
    events.push(eventSchema.safeParse(jsonOrNull(line)).data ?? {});
  });
  const isRunning = (): boolean => child.exitCode === null && child.signalCode === null;
  const signal = (kind: NodeJS.Signals): void => {
    if (isRunning()) process.kill(-expectDefined(child.pid, 'process id'), kind);
  };
  process.once('exit', () => signal('SIGKILL'));
  const ended = once(child, 'close').then(() => {
    if (child.exitCode) throw new Error(`${name} failed: ${lastLine}`);
    return events;
  });
  return { signal, ended, isBefore: (kind: string) => isRunning() && events.every((event) => event.kind !== kind) };
}

async function slowed(name: string) {
  const { signal, ended, isBefore } = startHospital(name);
  while (isBefore('verified')) await pause(5);
  while (isBefore('published')) {
    signal('SIGSTOP');
    await pause((slowdown - 1) * sliceMs);
    signal('SIGCONT');
    await pause(sliceMs);
  }
  return await ended;
}

async function restarted(name: string) {
  const { signal, ended, isBefore } = startHospital(name);
  while (isBefore('step')) await pause(5);
  if (!isBefore('published')) throw new Error(`training ended before ${name} was killed; pass more --rows`);
  signal('SIGKILL');
  return [...(await ended), ...(await startHospital(name).ended)];
}

process.once('SIGINT', () => process.exit(130));
const printed = await Promise.all([startHospital('ash').ended, restarted('birch'), slowed('cedar')]);
const { view } = z.object({ view: officeViewSchema }).parse((await office.ended).at(-1));
const adapterHash = view.completed.at(-1)?.adapterHash;
for (const [place, events] of printed.entries()) {
  const steps = events.filter(({ kind }) => kind === 'step');
  const [computed, missed] = [new Set(steps.map(({ step }) => step)).size, view.hospitals[place]?.late?.missed ?? 0];
  say(`${names[place]}: computed ${computed} of ${steps.at(-1)?.steps} steps, missed ${missed} deadlines`);
  // Without secure aggregation the hospitals take turns, and the server reports how many of each one's rows it used.
  const used = view.completed.at(-1)?.contributions.find(({ hospital }) => hospital === names[place])?.examples;
  const isComplete = values.plain ? used === rows : computed === steps.at(-1)?.steps;
  if (!isComplete || missed > 0 || events.at(-1)?.adapterHash !== adapterHash)
    throw new Error(`${names[place]} was not in every sum, or has another adapter`);
}
const { seconds, cpuSeconds } = times();
say(
  `${view.completed.at(-1)?.hospitals} hospitals have the adapter ${adapterHash?.slice(0, 8)} after ${seconds.toFixed(0)} s (${cpuSeconds.toFixed(0)} s of CPU time).`,
);
