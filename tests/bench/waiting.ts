// Times whole commands in turn with their peers, on one thread, and checks that both predict the same. It trains a default classifier on
// templated reports first. Times are CPU seconds with all child processes, which it reads from Linux. PYTHON needs onnxruntime, safetensors
// and tokenizers. Run `npm run build:cli` first to time the bundle.
// Usage: node tests/bench/waiting.ts DATA_FOLDER PYTHON [PAIRS] [reports,notes,answer,shielded]

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { templatedReports } from './templated-reports.ts';

const [data = '', python = '', pairs = '3', works = 'reports,notes,answer,shielded'] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), 'cloister-waiting-'));
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

type Command = readonly string[];
const cloister = (words: string): Command => [
  process.execPath,
  join(import.meta.dirname, '../../bin/cloister.js'),
  ...words.split(' '),
];
const peer = (rows: string, mode: string): Command => [
  python,
  join(import.meta.dirname, 'onnx_peer.py'),
  ...`onnx ${rows} peer.json 1 ${mode}`.split(' '),
];
const run = ([program = '', ...words]: Command): string =>
  execFileSync(program, words, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });

/** `cutime` and `cstime` are fields 16 and 17, in hundredths of a second (proc_pid_stat(5)). The split starts at field 3. */
function secondsOfChildren(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

function timed(command: Command): number {
  rmSync(join(folder, 'timed'), { recursive: true, force: true });
  const before = secondsOfChildren();
  run(command);
  return secondsOfChildren() - before;
}

const medianOf = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

function compare(work: string, own: Command, peers: Readonly<Record<string, Command>>, laps = Number(pairs)): void {
  const times = Array.from({ length: laps }, () => [own, ...Object.values(peers)].map(timed));
  const median = (at: number): string => medianOf(times.map((lap) => lap[at] ?? NaN)).toFixed(2);
  for (const [at, name] of Object.keys(peers).entries()) {
    const ratio = medianOf(times.map((lap) => (lap[0] ?? NaN) / (lap[at + 1] ?? NaN)));
    print(`${work}: ${median(0)} s; ${name}: ${median(at + 1)} s; ratio ${ratio.toFixed(2)}`);
  }
}

const peerSchema = z.array(z.object({ label: z.string(), probabilities: z.object({ yes: z.number() }) }));

/** The peer does not redact, so the agreement is checked on redacted texts. */
function comparePredictions(work: string, rows: string): void {
  run(cloister(`redact --adapter run --data ${rows} --text text --id id --out redacted-${rows}`));
  const predict = cloister(
    `predict --adapter run --data ${rows} --text text --id id --out own.csv --overwrite --threads 1`,
  );
  print(`${work}: ${run(peer(rows, 'count')).trim()}`);
  const [every, once] = [peer(`redacted-${rows}`, 'every'), peer(`redacted-${rows}`, 'once')];
  compare(work, predict, { 'every statement': every, ...(work === 'reports' && { 'each statement once': once }) });
  const own = parse<Record<string, string>>(readFileSync(join(folder, 'own.csv')), { columns: true, bom: true });
  const theirs = peerSchema.parse(JSON.parse(readFileSync(join(folder, 'peer.json'), 'utf8')));
  const changed = theirs.filter(({ label }, row) => own[row]?.['label'] !== label).length;
  const distances = theirs.map(({ probabilities: { yes } }, row) => Math.abs(yes - Number(own[row]?.['p(yes)'])));
  print(`${work}: ${changed} labels differ, and probabilities by at most ${Math.max(...distances).toFixed(4)}`);
}

function write(name: string, rows: readonly object[]): string {
  writeFileSync(join(folder, name), rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  return name;
}

function longNotes(): readonly object[] {
  const lines = readFileSync(join(data, 'codiesp-en.jsonl'), 'utf8').split('\n', 100);
  return lines.map((line, id) => ({ id, ...z.object({ text: z.string() }).parse(JSON.parse(line)) }));
}

const train = (rows: string, flags: string): Command =>
  cloister(`train --task classification --data ${rows} --text text --label followUp ${flags}`);

try {
  print(cpus()[0]?.model ?? '');
  run(train(write('train.jsonl', templatedReports(300, 1)), '--out run'));
  run(cloister('export run --format onnx --out onnx'));
  if (works.includes('reports')) comparePredictions('reports', write('reports.jsonl', templatedReports(3000, 2)));
  if (works.includes('notes')) comparePredictions('notes', write('notes.jsonl', longNotes()));
  if (works.includes('answer')) {
    const sentence = 'A small nodule in the left apex is larger than before.';
    const script = [python, 'onnx/classify.py', sentence];
    compare('answer', [...cloister('answer --adapter run'), sentence], { 'classify.py': script }, 3 * Number(pairs));
  }
  if (works.includes('shielded')) {
    const rows = write('few.jsonl', templatedReports(80, 3));
    compare('shielded', train(rows, '--out timed --threads 1 --shielded'), {
      plain: train(rows, '--out timed --threads 1'),
    });
  }
} finally {
  rmSync(folder, { recursive: true });
}
