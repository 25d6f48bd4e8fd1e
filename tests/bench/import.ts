// `node tests/bench/import.ts`: rows a second and peak memory of a whole `cloister import`, and of reading alone, beside
// csv-parse and Python's csv module on the same file, in turn: of processor time, so that what else runs does not count.
// `--mb N` sets the size (200; of a workbook, of what is packed into it), `--format csv|ndjson|xlsx|both`, `--reader NAME` only one
// of them, `--runs N` (1), `--profile FOLDER` writes where the import spends its time. Files are made with a seed in a temporary
// folder and removed. `--spans FILE` instead imports JSON Lines with `text` and `spans`. It takes turns with the checkout given as
// `--against FOLDER`, if any.

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createReadStream, createWriteStream, readFileSync } from 'node:fs';
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { parseArgs } from 'node:util';

import { parse } from 'csv-parse';
import { z } from 'zod';

import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { identifierClasses } from '../../src-enclave/data/identifiers/identifier-class.ts';
import { readRecords } from '../../src-enclave/data/readers/read-records.ts';
import { median } from '../../src-enclave/programs/bench/bench-report.ts';
import { writeWorkbook } from '../support/large-workbook.ts';

type Reader = 'import' | 'reading' | 'csv-parse' | 'json' | 'python';
const measuredSchema = z.object({ rows: z.int(), seconds: z.number(), peakMb: z.number() });
type Measured = z.infer<typeof measuredSchema>;

const program = join(import.meta.dirname, '../../src-enclave/programs/cli/main.ts');
const { values } = parseArgs({
  options: {
    mb: { type: 'string', default: '200' },
    format: { type: 'string', default: 'both' },
    runs: { type: 'string', default: '1' },
    reader: { type: 'string' },
    child: { type: 'string' },
    file: { type: 'string' },
    profile: { type: 'string' },
    spans: { type: 'string' },
    against: { type: 'string' },
  },
});

const python = `
import csv, json, resource, sys, time
csv.field_size_limit(2**31 - 1)
with open(sys.argv[1], newline='', encoding='utf-8') as file:
    if sys.argv[1].endswith('.csv'):
        rows = sum(1 for _ in csv.DictReader(file))
    else:
        rows = sum(1 for line in file if json.loads(line))
print(json.dumps({'rows': rows, 'seconds': time.process_time(), 'peakMb': resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1000}))
`;

/** Small words of the sample letters: made-up texts have their lengths and letters, and no two are alike. */
const words = [
  ...new Set(
    readFileSync(assetPath('samples', 'sample-letters.csv'), 'utf8').match(/(?<![\p{L}'-])[a-z]{2,}(?![\p{L}'-])/gu),
  ),
];

const columns = ['id', 'person', 'date', 'label', 'text'] as const;

function* makeNotes(sizeBytes: number): Generator<readonly string[], void, undefined> {
  const random = createRandom(1, 'import-bench');
  let made = 0;
  for (let id = 0; made < sizeBytes; id++) {
    const note = Array.from({ length: 20 + random.integer(160) }, () => words[random.integer(words.length)]).join(' ');
    const seen =
      id % 4 === 0 ? ` Seen by Dr. Weber on ${1 + (id % 28)} May 2024, "call +44 20 7946 0${100 + (id % 900)}".` : '.';
    const whole = note + seen;
    made += whole.length + 40;
    yield [String(id), `p${id % 5000}`, `2024-0${1 + (id % 9)}-11`, id % 2 === 0 ? 'yes' : 'no', whole];
  }
}

function* makeRows(format: string, sizeBytes: number): Generator<string, void, undefined> {
  if (format === 'csv') yield `${columns.join(',')}\n`;
  for (const cells of makeNotes(sizeBytes))
    yield format === 'csv'
      ? `${cells.slice(0, -1).join(',')},"${(cells.at(-1) ?? '').replaceAll('"', '""')}"\n`
      : `${JSON.stringify(Object.fromEntries(columns.map((name, index) => [name, cells[index]])))}\n`;
}

async function makeFile(file: string, format: string, sizeBytes: number): Promise<void> {
  if (format !== 'xlsx')
    return await pipeline(Readable.from(inPieces(makeRows(format, sizeBytes))), createWriteStream(file));
  await writeWorkbook(file, function* () {
    yield columns;
    yield* makeNotes(sizeBytes);
  });
}

async function* inPieces(rows: Iterable<string>): AsyncGenerator<string, void, undefined> {
  let piece = '';
  for (const row of rows) {
    piece += row;
    if (piece.length < 1_000_000) continue;
    yield piece;
    piece = '';
  }
  yield piece;
}

async function countRows(reader: string, file: string): Promise<number> {
  let rows = 0;
  if (reader === 'reading') for await (const { fields } of readRecords(file)) rows += fields.size > 0 ? 1 : 0;
  else if (reader === 'csv-parse') {
    const parser = createReadStream(file).pipe(parse({ columns: true }));
    for await (const row of parser) rows += row === null ? 0 : 1;
  } else {
    let pending = '';
    const chunks: AsyncIterable<string> = createReadStream(file, { encoding: 'utf8' });
    for await (const chunk of chunks) {
      const lines = (pending + chunk).split('\n');
      pending = lines.pop() ?? '';
      for (const line of lines) rows += JSON.parse(line) === null ? 0 : 1;
    }
  }
  return rows;
}

/** The whole command: reading, identifiers check, comparing for repeats, splitting, writing encrypted, registering. */
async function wholeImport(file: string, main = program): Promise<Measured> {
  const home = await mkdtemp(join(tmpdir(), 'cloister-import-home-'));
  const answers = {
    task: { task: values.spans === undefined ? 'classification' : 'spans', dataset: 'bench', title: 'Bench' },
    fields: {
      columns:
        values.spans === undefined
          ? { person: 'person', date: 'date', label: 'answer', text: 'text' }
          : { spans: 'answer', text: 'text' },
    },
    minimise: {},
    identifiers: { decisions: Object.fromEntries(identifierClasses.map((name) => [name, 'mask'])) },
    permission: { when: 'later' },
    split: { duplicates: 'one-side' },
    'sign-off': { name: 'Bench', statements: { noOtherIdentifiers: true, mayWithdraw: true } },
  };
  await writeFile(join(home, 'answers.json'), JSON.stringify(answers));
  await writeFile(join(home, 'passphrase'), 'seven quiet rivers\n', { mode: 0o600 });
  try {
    const profile = values.profile === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${values.profile}`];
    const flags = ['--answers', join(home, 'answers.json'), '--passphrase-file', join(home, 'passphrase'), '--json'];
    const child = spawn(process.execPath, [...profile, main, 'import', file, ...flags], {
      env: { ...process.env, CLOISTER_HOME: home },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let [peakKb, seconds] = [0, 0];
    const timer = setInterval(() => {
      const seen = usageOf(child.pid ?? 0);
      [peakKb, seconds] = [Math.max(peakKb, seen.peakKb), Math.max(seconds, seen.seconds)];
    }, 100);
    const printed = await text(child.stdout);
    clearInterval(timer);
    const last = importedSchema.parse(JSON.parse(printed.trim().split('\n').at(-1) ?? ''));
    return { rows: last.card.source.rows, seconds, peakMb: peakKb / 1000 };
  } finally {
    await rm(home, { recursive: true, force: true });
  }
}

const importedSchema = z.object({ card: z.object({ source: z.object({ rows: z.int() }) }) });

/** High-water marks and processor time of a process and of those it started, added up; Linux only. */
function usageOf(processId: number): { readonly peakKb: number; readonly seconds: number } {
  const read = (path: string): string => {
    try {
      return readFileSync(path, 'utf8');
    } catch {
      return '';
    }
  };
  const ownKb = Number(/VmHWM:\s+(\d+)/.exec(read(`/proc/${processId}/status`))?.[1] ?? 0);
  const children = read(`/proc/${processId}/task/${processId}/children`).split(' ').filter(Boolean);
  const [userTicks = 0, systemTicks = 0] =
    read(`/proc/${processId}/stat`).split(') ')[1]?.split(' ').slice(11, 13).map(Number) ?? [];
  const own = { peakKb: ownKb, seconds: (userTicks + systemTicks) / 100 };
  return children.reduce((sum, child) => {
    const { peakKb, seconds } = usageOf(Number(child));
    return { peakKb: sum.peakKb + peakKb, seconds: sum.seconds + seconds };
  }, own);
}

async function measure(reader: Reader, file: string): Promise<Measured> {
  if (reader === 'import') return await wholeImport(file);
  const output =
    reader === 'python'
      ? execFileSync('python3', ['-c', python, file], { encoding: 'utf8' })
      : execFileSync(process.execPath, [import.meta.filename, '--child', reader, '--file', file], { encoding: 'utf8' });
  return measuredSchema.parse(JSON.parse(output));
}

async function compare(folder: string, format: string): Promise<void> {
  const file = join(folder, `bench.${format}`);
  await makeFile(file, format, Number(values.mb) * 1e6);
  const hasPython = spawnSync('python3', ['-V']).status === 0;
  const peer: Reader = format === 'csv' ? 'csv-parse' : 'json';
  const peers = format === 'xlsx' ? [] : [peer, ...(hasPython ? (['python'] as const) : [])];
  const readers = (['import', 'reading', ...peers] satisfies Reader[]).filter(
    (name) => name === (values.reader ?? name),
  );
  const found = new Map<Reader, Measured[]>(readers.map((reader) => [reader, []]));
  for (let run = 0; run < Number(values.runs); run++)
    for (const reader of readers) found.get(reader)?.push(await measure(reader, file));
  const ours = found.get('import') ?? [];
  const diskMb = ((await stat(file)).size / 1e6).toFixed(0);
  process.stdout.write(`${format}, ${values.mb} MB, ${diskMb} MB on disk, ${values.runs} runs in turn\n`);
  for (const [reader, runs] of found) {
    const rate = median(runs.map(({ rows, seconds }) => rows / seconds));
    const ratio = median(runs.map(({ seconds }, run) => seconds / (ours[run]?.seconds ?? Number.NaN)));
    const rows = new Set(runs.map((one) => one.rows));
    process.stdout.write(
      `  ${reader.padEnd(10)} ${rate.toFixed(0).padStart(9)} rows/s  ${(Number(values.mb) / median(runs.map(({ seconds }) => seconds))).toFixed(0).padStart(4)} MB/s  ` +
        `peak ${median(runs.map(({ peakMb }) => peakMb))
          .toFixed(0)
          .padStart(
            4,
          )} MB  ${ours.length === 0 ? '' : `its time / import's ${ratio.toFixed(2)}  `}(${[...rows].join(', ')} rows)\n`,
    );
  }
  await rm(file);
}

if (values.child !== undefined && values.file !== undefined) {
  const rows = await countRows(values.child, values.file);
  const { user, system } = process.cpuUsage();
  const seconds = (user + system) / 1e6;
  process.stdout.write(JSON.stringify({ rows, seconds, peakMb: process.resourceUsage().maxRSS / 1000 }));
} else if (values.spans !== undefined) {
  const others = values.against === undefined ? [] : [join(values.against, 'src-enclave/programs/cli/main.ts')];
  for (let run = 0; run < Number(values.runs); run++)
    for (const main of [program, ...others]) {
      const { rows, seconds, peakMb } = await wholeImport(values.spans, main);
      process.stdout.write(`${main}: ${rows} rows, ${seconds.toFixed(2)} s, peak ${peakMb.toFixed(0)} MB\n`);
    }
} else {
  const folder = await mkdtemp(join(tmpdir(), 'cloister-import-'));
  try {
    for (const format of values.format === 'both' ? ['csv', 'ndjson'] : [values.format]) await compare(folder, format);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
