// The measurements of docs/accuracy.md: trains extractors through the command line, and prints whole forms and values right.
// Usage: node tests/bench/fields.ts DATA_FOLDER [--rows 50,300] [--seeds 1,2,3] [--study] [--model PATH]
//        node tests/bench/fields.ts DATA_FOLDER --events [--model PATH] [--limit ROWS]
// Each seed draws other training letters from fields.jsonl. --study deals the same letters to three hospitals, which run `join` with secure
// aggregation. --model replaces the linear extractor by a generative model.
// --events uses adverse-events.jsonl instead. With --model it measures the linear extractor, the untrained model with three examples, one
// hospital alone, and a study of four hospitals with secure aggregation. --limit cuts each part of the split, for a quick check.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'csv-parse/sync';
import { z } from 'zod';
import { createRandom } from '../../src-enclave/common/base/random.ts';
import { readSidecar } from '../../src-enclave/ml/model/adapters/adapter-files.ts';
import { metricsSchema, type Metrics } from '../../src-enclave/common/schemas/results/metrics.ts';
import { isSameValue } from '../../src-enclave/common/schemas/tasks/fields/form.ts';
import { sayReview } from '../../src-enclave/common/i18n/form-messages.ts';
import { builtProgram } from '../support/built-programs.ts';
import { runRealStudy } from '../support/real-study.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string', default: '50,300' },
    seeds: { type: 'string', default: '1,2,3' },
    study: { type: 'boolean', default: false },
    events: { type: 'boolean', default: false },
    model: { type: 'string' },
    limit: { type: 'string', default: 'Infinity' },
  },
});
const data = resolve(positionals[0] ?? '.');
const model = values.model === undefined ? [] : ['--model', resolve(values.model)];
const folder = mkdtempSync(join(tmpdir(), 'cloister-fields-'));
const value = z.union([z.string(), z.number(), z.null()]);
const rowSchema = z.looseObject({ part: z.string(), checked_by_people: z.array(z.string()).default([]) });
const read = (file: string) =>
  readFileSync(join(data, file), 'utf8')
    .trim()
    .split('\n')
    .map((line) => rowSchema.parse(JSON.parse(line)));
const write = (file: string, rows: readonly unknown[]): void =>
  writeFileSync(join(folder, file), rows.map((row) => JSON.stringify(row)).join('\n'));

function run(line: string, more: readonly string[] = []): unknown {
  const place = {
    cwd: folder,
    env: { ...process.env, CLOISTER_HOME: join(folder, 'store') },
    encoding: 'utf8',
    maxBuffer: 1e9,
  } as const;
  return JSON.parse(
    execFileSync(process.execPath, [builtProgram('cloister'), ...line.split(' '), ...more, '--json'], place)
      .trim()
      .split('\n')
      .at(-1) ?? '',
  );
}
const measure = (command: string, flags: string, more = model): Metrics =>
  z.object({ test: metricsSchema }).parse(run(`${command} --task fields --text text --keep-identifiers ${flags}`, more))
    .test;

function predict(adapter: string, rows: readonly unknown[]) {
  write('test.jsonl', rows);
  run(`predict --adapter ${adapter} --data test.jsonl --text text --out forms.csv --overwrite`);
  const table: unknown = parse(readFileSync(join(folder, 'forms.csv')), { columns: true, bom: true });
  return z.array(z.record(z.string(), z.string())).parse(table);
}

/** Deals the rows to the hospitals in turn, and runs a study with secure aggregation. */
async function study(file: string, parts: { train: number[]; test: number[] }, names: readonly string[]) {
  const own = mkdtempSync(join(folder, 'study-'));
  const hospitals = names.map((name, at) => {
    const share = (all: readonly number[]): number[] => all.filter((_, place) => place % names.length === at);
    write(`${name}.json`, [{ train: share(parts.train), val: [], test: share(parts.test) }]);
    const rows = ['--data', join(folder, file), '--split', join(folder, `${name}.json`)];
    return [name, [...rows, '--text', 'text', '--keep-identifiers']] as const;
  });
  const terms = '--task fields --secure-aggregation --results pooled --together steps --licence Unstated'.split(' ');
  const flags = [...terms, '--schema', join(folder, 'schema.json'), ...model];
  const { view, saved } = await runRealStudy({ folder: own, study: flags, hospitals: Object.fromEntries(hospitals) });
  return { pooled: view.counts?.[0]?.pooled?.model ?? { examples: 0 }, adapter: resolve(own, saved.at(-1) ?? '') };
}

const percent = (part: number, whole: number): string => ((100 * part) / whole).toFixed(1);

function print(
  name: string,
  { form, examples, byLabel = [] }: Pick<Metrics, 'form' | 'examples' | 'byLabel'>,
  more = '',
): void {
  const fields = form?.fields.map(
    (one, at) => `${one.name} ${percent(one.right, examples)} (F1 ${percent(byLabel[at]?.f1 ?? 0, 1)})`,
  );
  const review = form ? sayReview(form, examples, 'en').slice(0, -1) : '';
  process.stdout.write(
    `${name}: whole forms ${percent(form?.right ?? 0, examples)}, ${form?.baseline ?? 'keyword'} baseline ${percent(form?.baselineRight ?? 0, examples)}; ${fields?.join(', ')}; ${review}${more}\n`,
  );
}

async function measureLetters(size: number, seed: number): Promise<void> {
  const rows = read('fields.jsonl');
  const inPart = (part: string): number[] => rows.flatMap((row, at) => (row.part === part ? at : []));
  const [chosen, test, out] = [
    createRandom(seed, 'letters').shuffle(inPart('train')).slice(0, size),
    inPart('test'),
    `run-${size}-${seed}`,
  ];
  write('letters.jsonl', rows);
  write('split.json', [{ train: chosen, val: [], test }]);
  const metrics = measure(
    'train',
    `--data letters.jsonl --label age,sex,weight_kg,creatinine_mg_dl,sodium_mmol_l,heart_rate --split split.json --out ${out}`,
  );
  const { fields = [] } = readSidecar(join(folder, out, 'adapter'))?.form ?? {};
  const tested = rows.filter(({ part }) => part === 'test');
  const filled = predict(out, tested);
  const checked = tested.flatMap((row, at) =>
    fields
      .filter(({ name }) => row.checked_by_people.includes(name))
      .map((field) => {
        const cell = filled[at]?.[field.name] ?? '';
        return isSameValue(
          field,
          value.parse(row[field.name]),
          cell === '' ? null : field.type === 'number' ? Number(cell) : cell,
        );
      }),
  );
  const marks = tested.flatMap((row, at) =>
    fields.filter(({ name }) => row[name] !== null).map(({ name }) => filled[at]?.[`${name} (review)`]),
  );
  print(
    `${size} letters, seed ${seed}`,
    metrics,
    `; stated values marked ${percent(marks.filter(Boolean).length, marks.length)} of ${marks.length}; checked by people ${percent(checked.filter(Boolean).length, checked.length)} of ${checked.length}`,
  );
  if (!values.study) return;

  const properties = fields.map((field) => [
    field.name,
    field.type === 'number'
      ? { type: 'number', unit: field.unit, multipleOf: 10 ** -field.decimals }
      : { enum: field.type === 'category' ? field.options.map(({ label }) => label) : [] },
  ]);
  write('schema.json', [{ properties: Object.fromEntries(properties) }]);
  const { pooled } = await study('letters.jsonl', { train: chosen, test }, ['ash', 'birch', 'cedar']);
  print('  the same letters at three hospitals', pooled);
}

async function measureEvents(): Promise<void> {
  const event = z.object({ drug: z.string(), effect: z.string() });
  const rows = read('adverse-events.jsonl').map(({ text, answer }) => ({
    text: String(text),
    ...event.parse(JSON.parse(String(answer))),
  }));
  const part = z.array(z.int()).transform((all) => all.slice(0, Number(values.limit)));
  const split = z
    .object({ train: part, val: part, test: part })
    .parse(JSON.parse(readFileSync(join(data, 'adverse-events-split.json'), 'utf8')));
  const names = ['drug', 'effect'] as const;
  const writeSchema = (file: string, describe: (name: (typeof names)[number]) => object): void =>
    write(file, [
      { properties: Object.fromEntries(names.map((name) => [name, { type: 'string', ...describe(name) }])) },
    ]);
  write('events.jsonl', rows);
  write('split.json', [split]);
  writeSchema('schema.json', () => ({}));
  const all = '--data events.jsonl --split split.json';
  print('linear extractor', measure('train', `${all} --schema schema.json --out linear`, []));
  if (model.length === 0) return;

  const examples = split.train.slice(0, 3).flatMap((row) => rows[row] ?? []);
  writeSchema('examples.json', (name) => ({
    description: examples.map((one) => `In "${one.text}" it is "${one[name]}".`).join(' '),
  }));
  print('untrained, with three examples', measure('evaluate', `${all} --schema examples.json`));
  write('alone.json', [{ ...split, train: split.train.filter((_, place) => place % 4 === 0) }]);
  print(
    'one hospital alone',
    measure('train', '--data events.jsonl --split alone.json --schema schema.json --out alone'),
  );
  const { pooled, adapter } = await study('events.jsonl', split, ['ash', 'birch', 'cedar', 'douglas']);
  const tested = split.test.flatMap((row) => rows[row] ?? []);
  const forms = predict(adapter, tested);
  const cells = tested.flatMap(({ text }, at) => names.map((name) => ({ text, cell: forms[at]?.[name] })));
  const invalid = cells.filter(({ cell }) => cell === undefined).length;
  const absent = cells.filter(({ text, cell = '' }) => !text.includes(cell)).length;
  print('study of four hospitals', pooled, `; ${invalid} invalid values, ${absent} absent from their input`);
}

try {
  if (values.events) await measureEvents();
  else
    for (const size of values.rows.split(','))
      for (const seed of values.seeds.split(',')) await measureLetters(Number(size), Number(seed));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
